package dev.seedlog.registry;

import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps web pages that a developer visits away from a local HTTP server. A page can send requests to a loopback
 * address, but they carry its {@code Origin}. After DNS rebinding, they carry the attacker's name in {@code Host}.
 */
public final class BrowserGuard {

    private static final Pattern PORT = Pattern.compile(":\\d*$");
    private static final Pattern IP_ADDRESS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|\\[[0-9a-f:.]+(%\\w+)?]");

    private final Set<String> names;

    /** Accepts IP addresses, {@code localhost} and the given host names. */
    public BrowserGuard(Collection<String> hostNames) {
        names = hostNames.stream().map(name -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
    }

    /** Returns why a request with these headers must be rejected, or null if the request may be served. */
    public @Nullable String objection(@Nullable String origin, @Nullable String host) {
        if (origin != null) {
            return "requests from web pages are not allowed";
        } else if (host == null) {
            return null;
        }
        String name = PORT.matcher(host.toLowerCase(Locale.ROOT)).replaceFirst("");
        boolean isKnown = name.equals("localhost") || names.contains(name) || IP_ADDRESS.matcher(name).matches();
        return isKnown ? null : "the Host header must be an IP address, localhost or an advertised name";
    }
}
