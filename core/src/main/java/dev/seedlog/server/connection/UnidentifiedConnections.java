package dev.seedlog.server.connection;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a shard's unidentified connections ("strangers"), which have not authenticated yet or, on a listener without
 * SASL, have not sent a request yet. When a connection count limit is reached, an unidentified connection is closed to
 * admit each new connection. This keeps idle sockets from locking out other nodes or legitimate users.
 */
final class UnidentifiedConnections {
    /** The number of oldest strangers among which one is chosen, so that a choice takes constant time. */
    private static final int CANDIDATES = 16;

    private final Map<String, Set<ClientConnection>> byListener = new LinkedHashMap<>();
    private final Map<String, Integer> countByAddress = new LinkedHashMap<>();

    void add(ClientConnection connection) {
        byListener.computeIfAbsent(connection.listenerName(), name -> new LinkedHashSet<>()).add(connection);
        countByAddress.merge(connection.remote().host(), 1, Integer::sum);
    }

    /** Removes a connection if it is a stranger. */
    void remove(ClientConnection connection) {
        Set<ClientConnection> ofListener = byListener.get(connection.listenerName());
        if (ofListener != null && ofListener.remove(connection)) {
            countByAddress.computeIfPresent(connection.remote().host(), (host, count) -> count > 1 ? count - 1 : null);
        }
    }

    /** The next connection to evict from a listener; null if it has none. */
    @Nullable ClientConnection nextOf(String listenerName) {
        Set<ClientConnection> ofListener = byListener.get(listenerName);
        return ofListener == null ? null : choose(ofListener);
    }

    /** The next connection to evict, from the listener with the most strangers; null if none exceeds its reserve. */
    @Nullable ClientConnection next(ToIntFunction<String> reserveOfListener) {
        return byListener.entrySet().stream()
                .filter(listener -> listener.getValue().size() > reserveOfListener.applyAsInt(listener.getKey()))
                .map(Map.Entry::getValue).max(Comparator.comparingInt(Set::size)).map(this::choose).orElse(null);
    }

    /**
     * Evicts from the address with the most strangers first, so that a connection flood does not interrupt another
     * client's slow authentication.
     */
    private @Nullable ClientConnection choose(Set<ClientConnection> oldestFirst) {
        return oldestFirst.stream().limit(CANDIDATES)
                .max(Comparator.comparingInt(each -> countByAddress.getOrDefault(each.remote().host(), 0)))
                .orElse(null);
    }
}
