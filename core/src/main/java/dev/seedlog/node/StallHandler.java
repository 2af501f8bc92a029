package dev.seedlog.node;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.env.Listener;
import dev.seedlog.env.Timer;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.node.shard.FlushWatchdog;
import dev.seedlog.node.shard.ShardControlMessage;
import dev.seedlog.node.shard.ShardWatchdog;
import java.util.List;
import java.util.stream.Stream;

/**
 * Steers clients away from a broker's stalled shards, and reports the stall to the controller. A log directory whose
 * flushes hang counts as a stall too, if acknowledgements wait for those flushes.
 *
 * <p>Moving leadership is not enough, because a Kafka client does not refresh its metadata while it waits for a
 * response. Once the controller has moved a partition, the broker therefore closes its connections, and repeats this
 * for clients that arrive later with stale metadata. A broker that leads nothing also rejects new
 * connections, so that clients get their metadata from a healthy broker. If nothing has moved, as on a single node,
 * clients just wait.
 */
final class StallHandler {
    /** Gives the other brokers time to learn the new leaders before clients ask them. */
    private static final long FIRST_DISCONNECT_NANOS = Nanos.ofMillis(100);
    private static final long DISCONNECT_INTERVAL_NANOS = Nanos.ofSeconds(2);

    private final NodeParts node;
    private final BrokerLifecycle lifecycle;
    private final ShardWatchdog watchdog;
    private final FlushWatchdog flushes;
    /** Armed from the first leadership loss during a stall until the stall ends. */
    private final Timer disconnect;
    private MetadataImage image;
    /** The duration of the stall at the latest sample, or 0. */
    private long stalledMs;

    /** Starts watching the shards and giving them connections. */
    StallHandler(NodeParts node, BrokerLifecycle lifecycle, MetadataImage image) {
        this.image = image;
        this.node = node;
        this.lifecycle = lifecycle;
        this.watchdog =
                new ShardWatchdog(node.env(), BrokerTiming.of(node.config().config()).sessionTimeoutMs(), this::update);
        this.flushes = new FlushWatchdog(node.env(), node.directories().data(),
                node.config().config().getLong(BrokerConfigKeys.SEEDLOG_FSYNC_TIMEOUT_MS), this::onFlushStall);
        this.disconnect = node.env().timers().create("stalled connections", this::disconnect);
        distributeConnections();
    }

    boolean isStalled() {
        return stalledMs > 0;
    }

    private void onFlushStall() {
        node.mailbox().sendToOthers(new ShardControlMessage.DirectoriesStalled(flushes.stalledDirectories()));
        update();
    }

    /** Called when a log in a stalled directory has reached {@code flush.messages}. */
    void onFlushRequired(String path) {
        flushes.onFlushRequired(path);
    }

    private void update() {
        boolean wasStalled = isStalled();
        stalledMs = Math.max(watchdog.stalledMs(), flushes.stalledMs(this::delaysAllAcknowledgements));
        if (!wasStalled && !isStalled()) {
            return;
        }
        if (!isStalled()) {
            disconnect.stop();
        }
        distributeConnections();
        node.workers().gate().waitOnlyFor(watchdog.healthyShards());
        lifecycle.shardStalled(stalledMs);
    }

    /** A replica with a reserved directory id may be in any directory. */
    private boolean delaysAllAcknowledgements(Uuid directoryId) {
        int self = node.config().nodeId();
        return node.config().config().getBoolean(BrokerConfigKeys.SEEDLOG_FSYNC_ACKS)
                && partitions().filter(partition -> partition.replicas().contains(self))
                        .map(partition -> partition.directoryOf(self))
                        .anyMatch(id -> id.equals(directoryId) || DirectoryIds.isReserved(id));
    }

    private Stream<PartitionImage> partitions() {
        return image.topics().byId().values().stream().flatMap(topic -> topic.partitions().values().stream());
    }

    private void distributeConnections() {
        List<Integer> healthy = watchdog.healthyShards();
        if (healthy.isEmpty() && !disconnect.armed()) {
            node.listeners().brokerListeners().forEach(Listener::hold);
        } else {
            List<Integer> targets = disconnect.armed() && !leadsAnyPartition() ? List.of() : healthy;
            node.listeners().brokerListeners().forEach(listener -> listener.distributeTo(targets));
        }
    }

    private boolean leadsAnyPartition() {
        return partitions().anyMatch(partition -> partition.leader() == node.config().nodeId());
    }

    void onMetadata(MetadataDelta delta) {
        image = delta.after();
        if (isStalled() && !disconnect.armed() && delta.partitions().stream()
                .anyMatch(id -> leads(delta.before(), id) && !leads(delta.after(), id))) {
            disconnect.startIn(FIRST_DISCONNECT_NANOS);
        }
    }

    private boolean leads(MetadataImage metadata, TopicPartitionId id) {
        PartitionImage partition = metadata.topics().partition(id.topicId(), id.partitionId());
        return partition != null && partition.leader() == node.config().nodeId();
    }

    private void disconnect() {
        disconnect.startIn(DISCONNECT_INTERVAL_NANOS);
        distributeConnections();
        node.listeners().brokerListeners().forEach(Listener::disconnectAll);
    }

    void report(MetricReport report) {
        watchdog.report(report);
        flushes.report(report);
    }
}
