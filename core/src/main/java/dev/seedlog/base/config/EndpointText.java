package dev.seedlog.base.config;

import dev.seedlog.base.HostPort;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the addresses in configurations as Kafka does. {@code NAME://} in front of an address is ignored, and an IPv6
 * address needs no brackets.
 */
public final class EndpointText {

    private static final Pattern ENDPOINT = Pattern.compile("(?:[^/]*://)?\\[?([^\\[\\]]*)]?:([^:\\]]*)");
    private static final Pattern HOST = Pattern.compile("[0-9a-zA-Z%._:-]*");

    private EndpointText() {
    }

    /**
     * Parses {@code HOST:PORT} or {@code NAME://HOST:PORT}. The host may be empty.
     *
     * @throws IllegalArgumentException if the host or the port is invalid
     */
    public static HostPort parse(String text) {
        Matcher parts = ENDPOINT.matcher(text);
        if (!parts.matches() || parts.group(2).startsWith("//")) {
            throw new IllegalArgumentException("'" + text + "' has no port: write HOST:PORT");
        }
        if (!HOST.matcher(parts.group(1)).matches()) {
            throw new IllegalArgumentException("'" + parts.group(1) + "' is neither a host name nor an IP address");
        }
        try {
            return new HostPort(parts.group(1), Integer.parseInt(parts.group(2)));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("the port '" + parts.group(2) + "' is not a number", e);
        }
    }
}
