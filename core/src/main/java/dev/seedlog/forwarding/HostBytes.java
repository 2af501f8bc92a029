package dev.seedlog.forwarding;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Converts client addresses between text and binary form (4 bytes for IPv4, 16 for IPv6). Clients on a simulated
 * network have host names instead of IP addresses; such a name is encoded as text with a trailing slash.
 */
final class HostBytes {

    private static final int IPV4_BYTES = 4;
    private static final int IPV6_BYTES = 16;
    private static final int HEX = 16;
    private static final char NAME_END = '/';

    private HostBytes() {
    }

    /** The bytes of a host as in a connection's remote address. */
    static byte[] of(String host) {
        String[] decimals = host.split("\\.", -1);
        String[] groups = host.replaceFirst("%.*", "").split(":", -1);
        try {
            if (decimals.length == IPV4_BYTES) {
                ByteBuffer bytes = ByteBuffer.allocate(IPV4_BYTES);
                for (String decimal : decimals) {
                    bytes.put((byte) Integer.parseInt(decimal));
                }
                return bytes.array();
            }
            if (groups.length == IPV6_BYTES / Short.BYTES) {
                ByteBuffer bytes = ByteBuffer.allocate(IPV6_BYTES);
                for (String group : groups) {
                    bytes.putShort((short) Integer.parseInt(group, HEX));
                }
                return bytes.array();
            }
        } catch (NumberFormatException e) {
            return ofName(host);
        }
        return ofName(host);
    }

    private static byte[] ofName(String host) {
        byte[] bytes = (host + NAME_END).getBytes(StandardCharsets.UTF_8);
        return bytes.length == IPV4_BYTES || bytes.length == IPV6_BYTES ? ofName(host + NAME_END) : bytes;
    }

    /** The text of an address, as in a connection's remote address; null if it is malformed. */
    static @Nullable String toText(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        StringBuilder text = new StringBuilder();
        if (bytes.length == IPV4_BYTES) {
            while (in.hasRemaining()) {
                text.append(text.isEmpty() ? "" : ".").append(Byte.toUnsignedInt(in.get()));
            }
        } else if (bytes.length == IPV6_BYTES) {
            while (in.hasRemaining()) {
                text.append(text.isEmpty() ? "" : ":").append(Integer.toHexString(Short.toUnsignedInt(in.getShort())));
            }
        } else {
            text.append(new String(bytes, StandardCharsets.UTF_8));
            if (text.isEmpty() || text.charAt(text.length() - 1) != NAME_END) {
                return null;
            }
            while (!text.isEmpty() && text.charAt(text.length() - 1) == NAME_END) {
                text.setLength(text.length() - 1);
            }
        }
        return text.toString();
    }
}
