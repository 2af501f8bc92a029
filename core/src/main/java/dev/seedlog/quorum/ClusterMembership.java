package dev.seedlog.quorum;

import dev.seedlog.base.HostPort;
import dev.seedlog.log.directory.MetaProperties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which side is wrong when a controller rejects this node's cluster id. A new node stops at once. A node with
 * metadata stops only if a majority of the voters rejects it and none accepts it: then its own id is damaged.
 */
final class ClusterMembership {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterMembership.class);

    private final String clusterId;
    private final IntSupplier voters;
    private final Consumer<String> stop;
    private final Set<String> rejecting = new TreeSet<>();
    private boolean hasMetadata;
    private boolean isAccepted;

    /**
     * @param voters the number of voters in this node's metadata
     * @param stop ends the node for a reason
     */
    ClusterMembership(String clusterId, IntSupplier voters, Consumer<String> stop) {
        this.clusterId = clusterId;
        this.voters = voters;
        this.stop = stop;
    }

    /** This node has metadata of a cluster. */
    void onMetadataFound() {
        hasMetadata = true;
    }

    /** The controller at an address has accepted the cluster id of a request, or has rejected it. */
    void onResponse(HostPort from, boolean accepts) {
        isAccepted |= accepts;
        if (accepts) {
            return;
        }
        rejecting.add(from.toString());
        String problem = "this node belongs to cluster " + clusterId + ", and the controller at " + from
                + " to another";
        if (isAccepted || hasMetadata && rejecting.size() <= voters.getAsInt() / 2) {
            LOG.warn("{} does not belong to cluster {}", from, clusterId);
        } else {
            stop.accept(hasMetadata ? problem + "; " + MetaProperties.ADVICE : problem);
        }
    }
}
