package dev.seedlog.simjvm;

import java.net.SocketOption;
import java.net.SocketOptions;
import java.net.StandardSocketOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The options of a simulated socket. They can be set and read, but have no effect on the simulated network. */
final class IgnoredOptions {

    private static final int BUFFER_BYTES = 65_536;
    private static final Map<SocketOption<?>, Object> DEFAULTS = Map.of(
            StandardSocketOptions.SO_SNDBUF, BUFFER_BYTES, StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES,
            StandardSocketOptions.SO_LINGER, -1, StandardSocketOptions.IP_TOS, 0,
            StandardSocketOptions.SO_KEEPALIVE, false, StandardSocketOptions.SO_REUSEADDR, false,
            StandardSocketOptions.TCP_NODELAY, false);

    private final Map<SocketOption<?>, Object> values = new HashMap<>();

    static Set<SocketOption<?>> supported() {
        return DEFAULTS.keySet();
    }

    /** The option that has this number in {@link SocketOptions}. */
    static @Nullable SocketOption<?> withId(int id) {
        return switch (id) {
            case SocketOptions.SO_SNDBUF -> StandardSocketOptions.SO_SNDBUF;
            case SocketOptions.SO_RCVBUF -> StandardSocketOptions.SO_RCVBUF;
            case SocketOptions.SO_LINGER -> StandardSocketOptions.SO_LINGER;
            case SocketOptions.IP_TOS -> StandardSocketOptions.IP_TOS;
            case SocketOptions.SO_KEEPALIVE -> StandardSocketOptions.SO_KEEPALIVE;
            case SocketOptions.SO_REUSEADDR -> StandardSocketOptions.SO_REUSEADDR;
            case SocketOptions.TCP_NODELAY -> StandardSocketOptions.TCP_NODELAY;
            default -> null;
        };
    }

    /** A value of another type restores the default: a Socket turns off SO_LINGER with false. */
    void set(SocketOption<?> option, Object value) {
        values.compute(option, (same, old) -> option.type().isInstance(value) ? value : null);
    }

    <T> T get(SocketOption<T> option) {
        Object value = values.getOrDefault(option, DEFAULTS.get(option));
        if (value == null) {
            throw new UnsupportedOperationException("'" + option + "' not supported");
        }
        return option.type().cast(value);
    }
}
