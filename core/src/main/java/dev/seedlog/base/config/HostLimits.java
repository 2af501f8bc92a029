package dev.seedlog.base.config;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Parses {@code max.connections.per.ip.overrides}: HOST:COUNT, separated by commas. */
public final class HostLimits {

    private HostLimits() {
    }

    /**
     * Parses the text.
     *
     * @return the limits by host name or address, in the order of the text
     * @throws IllegalArgumentException if an item has no host, or no count of at least 0
     */
    public static Map<String, Integer> parse(String text) {
        Map<String, Integer> limits = new LinkedHashMap<>();
        if (!text.trim().isEmpty()) {
            for (String item : text.trim().split(",")) {
                // An IPv6 address contains colons.
                int colon = item.lastIndexOf(':');
                String host = colon < 0 ? "" : item.substring(0, colon).trim();
                int count = colon < 0 ? -1 : Integer.parseInt(item.substring(colon + 1).trim());
                if (host.isEmpty() || count < 0) {
                    throw new IllegalArgumentException("'" + item.trim() + "' is not HOST:COUNT");
                }
                limits.put(host, count);
            }
        }
        return Collections.unmodifiableMap(limits);
    }

    /** Whether {@link #parse} accepts a text. */
    static boolean areIn(String text) {
        try {
            parse(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
