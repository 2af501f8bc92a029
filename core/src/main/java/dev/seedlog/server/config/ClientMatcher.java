package dev.seedlog.server.config;

import dev.seedlog.machine.RejectedException;
import dev.seedlog.request.ClientPattern;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Selects the clients that a metrics subscription applies to (KIP-714). A client is selected if its attributes match
 * all of the subscription's regular expressions. A subscription without expressions applies to every client.
 */
public final class ClientMatcher {

    /** The id that a client instance has in telemetry requests. */
    public static final String CLIENT_INSTANCE_ID = "client_instance_id";
    /** The client id in request headers. */
    public static final String CLIENT_ID = "client_id";
    /** The name of the client library. */
    public static final String CLIENT_SOFTWARE_NAME = "client_software_name";
    /** The version of the client library. */
    public static final String CLIENT_SOFTWARE_VERSION = "client_software_version";
    /** The address that the client is connected from. */
    public static final String CLIENT_SOURCE_ADDRESS = "client_source_address";
    /** The port that the client is connected from. */
    public static final String CLIENT_SOURCE_PORT = "client_source_port";

    private static final List<String> ATTRIBUTES = List.of(CLIENT_INSTANCE_ID, CLIENT_ID, CLIENT_SOFTWARE_NAME,
            CLIENT_SOFTWARE_VERSION, CLIENT_SOURCE_ADDRESS, CLIENT_SOURCE_PORT);

    /** Bounds the time of a match. */
    private static final int LONGEST_VALUE = 256;

    private final Map<String, ClientPattern> patterns = new TreeMap<>();

    private ClientMatcher() {
    }

    /**
     * Parses the items of {@code match}, each an attribute and an expression such as {@code client_id=app-.*}.
     *
     * @throws RejectedException with Kafka's error code
     */
    public static ClientMatcher parse(List<String> items) {
        ClientMatcher matcher = new ClientMatcher();
        for (String item : items) {
            String[] parts = item.split("=");
            if (parts.length != 2 || !ATTRIBUTES.contains(parts[0].trim())) {
                throw illegal(item);
            }
            try {
                matcher.patterns.put(parts[0].trim(), ClientPattern.compile(parts[1].trim()));
            } catch (IllegalArgumentException e) {
                throw illegal(item + " (" + e.getMessage() + ")");
            }
        }
        return matcher;
    }

    private static RejectedException illegal(String item) {
        return new RejectedException(ErrorCode.INVALID_CONFIG, "Illegal client matching pattern: " + item);
    }

    /**
     * Whether a client with these attributes matches. An attribute that is missing or has more than 256 characters
     * matches no expression.
     */
    public boolean matches(Map<String, String> attributes) {
        return patterns.entrySet().stream().allMatch(each -> matches(each.getValue(), attributes.get(each.getKey())));
    }

    private static boolean matches(ClientPattern pattern, @Nullable String value) {
        return value != null && value.length() <= LONGEST_VALUE && pattern.matches(value);
    }
}
