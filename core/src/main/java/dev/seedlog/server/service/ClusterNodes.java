package dev.seedlog.server.service;

import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.ReplicaAssignment;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.metadata.RegisterBrokerRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Looks up brokers and their advertised addresses for the listener that a client is connected to. */
public final class ClusterNodes {

    private ClusterNodes() {
    }

    /**
     * A broker and its address.
     *
     * @param broker the broker
     * @param endpoint its listener
     */
    public record Node(BrokerImage broker, RegisterBrokerRecord.BrokerEndpoint endpoint) {

        /** The node id. */
        public int id() {
            return broker.id();
        }

        /** The advertised host of the listener. */
        public String host() {
            return endpoint.host();
        }

        /** The advertised port of the listener. */
        public int port() {
            return endpoint.port();
        }
    }

    /** The brokers that are not fenced and have this listener. */
    public static List<Node> active(MetadataImage image, String listener) {
        return all(image, listener, false);
    }

    /**
     * The brokers that have this listener.
     *
     * @param fencedToo whether to include fenced brokers
     */
    public static List<Node> all(MetadataImage image, String listener, boolean fencedToo) {
        List<Node> nodes = new ArrayList<>();
        for (BrokerImage broker : image.cluster().brokers().values()) {
            RegisterBrokerRecord.BrokerEndpoint endpoint = broker.endpoint(listener);
            if (endpoint != null && (fencedToo || !broker.fenced())) {
                nodes.add(new Node(broker, endpoint));
            }
        }
        return nodes;
    }

    /**
     * The replicas that are not available to a client: the broker is fenced or does not have the client's listener, or
     * the log directory is offline. A broker in controlled shutdown still serves its replicas.
     */
    public static IntList offlineReplicas(MetadataImage image, String listener, PartitionImage partition) {
        ReplicaAssignment assignment = partition.assignment();
        int[] offline = new int[assignment.replicas().size()];
        int count = 0;
        for (int i = 0; i < offline.length; i++) {
            BrokerImage broker = image.cluster().broker(assignment.replicas().getInt(i));
            if (broker == null || broker.fenced() || broker.endpoint(listener) == null
                    || !broker.hasOnlineDirectory(assignment.directories().get(i))) {
                offline[count++] = assignment.replicas().getInt(i);
            }
        }
        return IntList.of(Arrays.copyOf(offline, count));
    }

    /** A broker that is not fenced. */
    public static @Nullable Node find(MetadataImage image, String listener, int brokerId) {
        for (Node node : active(image, listener)) {
            if (node.id() == brokerId) {
                return node;
            }
        }
        return null;
    }
}
