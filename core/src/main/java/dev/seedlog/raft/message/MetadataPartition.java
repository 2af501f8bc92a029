package dev.seedlog.raft.message;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.raft.Endpoints;
import dev.seedlog.raft.LeaderInfo;
import dev.seedlog.raft.ReplicaKey;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Identifies the metadata log's only partition, and converts the fields that all quorum messages have in common. */
public final class MetadataPartition {

    /** The topic's name. */
    public static final String TOPIC = "__cluster_metadata";

    /** The only partition. */
    public static final int INDEX = 0;

    private MetadataPartition() {
    }

    /** The leader's address on one listener, as carried in a response. */
    record Address(int nodeId, HostPort at) {
    }

    /** The only element of a list; null if there is not exactly one. */
    static <T> @Nullable T only(List<T> list) {
        return list.size() == 1 ? list.get(0) : null;
    }

    /** The partition data of a message; null if the message is not only about the metadata log. */
    static <T, P> @Nullable P in(List<T> topics, Function<T, String> name, Function<T, List<P>> partitions,
            ToIntFunction<P> index) {
        T topic = only(topics);
        P partition = topic == null || !name.apply(topic).equals(TOPIC) ? null : only(partitions.apply(topic));
        return partition == null || index.applyAsInt(partition) != INDEX ? null : partition;
    }

    /** A replica key. A negative id means none. */
    static ReplicaKey key(int id, Uuid directoryId) {
        return id < 0 ? ReplicaKey.NONE : new ReplicaKey(id, directoryId);
    }

    /** The leader's address on a listener for a response; empty if unknown. */
    static List<Address> addresses(LeaderInfo leader, String listener) {
        List<Address> addresses = new ArrayList<>(1);
        for (Endpoints.Endpoint endpoint : leader.endpoints().all()) {
            if (leader.leaderId() >= 0 && endpoint.listener().equals(listener)) {
                addresses.add(new Address(leader.leaderId(), endpoint.address()));
            }
        }
        return addresses;
    }

    /** The leader in a response. Its address is that of the listener to which the request was sent. */
    static LeaderInfo leader(int epoch, int leaderId, List<Address> addresses, String listener) {
        for (Address address : addresses) {
            if (address.nodeId() == leaderId) {
                return new LeaderInfo(epoch, leaderId, Endpoints.of(listener, address.at()));
            }
        }
        return new LeaderInfo(epoch, leaderId, Endpoints.NONE);
    }
}
