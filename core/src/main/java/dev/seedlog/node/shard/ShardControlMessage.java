package dev.seedlog.node.shard;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.log.directory.FoundLogs;
import dev.seedlog.log.directory.LogReport;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.node.clock.PeerTimes;
import dev.seedlog.server.admission.ConnectionAdmission;
import dev.seedlog.server.pipeline.ApiDefinition;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.extension.DiskUsageField;
import dev.seedlog.wire.extension.LogSizesField;
import dev.seedlog.wire.frame.PeerVersions;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Control messages between a node's control loop, which manages the log directories and the metadata, and the worker
 * shards. Messages cross threads, so their contents are either immutable or handed over to the receiver.
 */
public sealed interface ShardControlMessage extends ShardMessage {

    /**
     * A log directory.
     *
     * @param id the directory id; null if the directory is offline
     * @param offline why the directory is offline; null if it is online
     * @param logs the logs in the directory that belong to the receiving shard
     */
    record Directory(String path, @Nullable Uuid id, @Nullable LogDirectoryOffline offline, FoundLogs logs) {
    }

    /** To a worker: recover your logs. */
    record Load(MetadataImage image, long offset, List<Directory> directories) implements ShardControlMessage {
    }

    /** To the control loop: describes how far log recovery has progressed. */
    record LoadProgress(String description) implements ShardControlMessage {
    }

    /** To the control loop: the logs are recovered. */
    record Loaded() implements ShardControlMessage {
    }

    /**
     * To a worker: apply the metadata, and accept connections without serving them yet.
     *
     * @param kraftVersion the kraft.version at startup; workers are not told of later changes
     * @param listeners the bound addresses by name
     * @param offers the APIs that the control loop handles
     */
    record Follow(String clusterId, MetadataImage image, long offset, int kraftVersion, Map<String, HostPort> listeners,
            List<ApiDefinition<?>> offers) implements ShardControlMessage {
    }

    /** To the control loop: the metadata is applied. */
    record Following() implements ShardControlMessage {
    }

    /** To a worker: apply a metadata change and confirm it. */
    record Changed(MetadataImage image, MetadataDelta delta, long offset, long number) implements ShardControlMessage {
    }

    /** To the control loop: send this request to the controller. */
    record AskController(long number, WireMessage request) implements ShardControlMessage {
    }

    /**
     * To a worker: the controller's response.
     *
     * @param response the response
     * @param rejection the error
     */
    record ControllerResponse(long number, @Nullable WireMessage response,
            @Nullable Rejection rejection) implements ShardControlMessage {
    }

    /** To the control loop: the metadata change is applied. */
    record Applied(long number) implements ShardControlMessage {
    }

    /** To a worker: the active controller's API versions, to be advertised for forwarded APIs. */
    record ControllerVersions(PeerVersions versions) implements ShardControlMessage {
    }

    /** To a worker: what is known about the other nodes' clocks has changed. */
    record ClocksChanged(PeerTimes times) implements ShardControlMessage {
    }

    /** To a worker: report the sizes of your logs. */
    record MeasureLogs() implements ShardControlMessage {
    }

    /** To the control loop: the sizes of a shard's logs. */
    record LogsMeasured(LogSizesField sizes) implements ShardControlMessage {
    }

    /** To the control loop: the brokers to which this shard's fetchers cannot connect have changed. */
    record Unreachable(List<Integer> brokerIds) implements ShardControlMessage {
    }

    /** The shard has connected to a broker that has started. */
    record Reached(int brokerId, long brokerEpoch) implements ShardControlMessage {
    }

    /** To the control loop: the usage of the log directories' file systems has changed. */
    record DiskUsage(DiskUsageField usage) implements ShardControlMessage {
    }

    /** To all shards, repeatedly during a stall: the paths of the log directories that complete no flush. */
    record DirectoriesStalled(List<String> paths) implements ShardControlMessage {
    }

    /** To the control loop: a log in this stalled directory cannot be acknowledged until a flush completes. */
    record FlushRequired(String path) implements ShardControlMessage {
    }

    /** To shard 0, for the broker's status: why authenticating with a controller failed, or null after a success. */
    record Authenticated(String address, @Nullable String failure) implements ShardControlMessage {
    }

    /** To a worker: serve clients. */
    record Serve() implements ShardControlMessage {
    }

    /** To a worker: close connections and logs. */
    record Close() implements ShardControlMessage {
    }

    /** To the control loop: connections and logs are closed. All checkpoints were reported before. */
    record Closed() implements ShardControlMessage {
    }

    /** To a worker: the node stops because of an error; make sure that all responses are sent. */
    record FlushResponses() implements ShardControlMessage {
    }

    /** To the control loop: all responses are sent. */
    record ResponsesFlushed() implements ShardControlMessage {
    }

    /** To any shard: reply when all earlier messages are handled. */
    record Flush() implements ShardControlMessage {
    }

    /** The reply to Flush. */
    record Flushed() implements ShardControlMessage {
    }

    /** To the control loop: updated log offsets for a directory's checkpoint files. */
    record Reports(String path, List<LogReport> reports) implements ShardControlMessage {
    }

    /** To the control loop: write the new checkpoints and confirm it. */
    record Checkpoint(long number, String path, LogReport report) implements ShardControlMessage {
    }

    /** To the control loop: a log was compacted up to this offset; write the checkpoint and confirm it. */
    record Cleaned(long number, String path, TopicPartition partition, long offset) implements ShardControlMessage {
    }

    /** To the control loop: durably record that a log in this directory has lost records, then acknowledge. */
    record RecordsLost(long number, String path) implements ShardControlMessage {
    }

    /** To a worker: the checkpoint is durable, or the disk failed. */
    record Checkpointed(long number, @Nullable DiskException failure) implements ShardControlMessage {
    }

    /** To the control loop: a log was deleted. */
    record Forgotten(String path, TopicPartition partition) implements ShardControlMessage {
    }

    /** To any shard: a directory went offline. */
    record Offline(String path, LogDirectoryOffline reason) implements ShardControlMessage {
    }

    /** To the control loop: a client connected to this listener. */
    record Arrived(long number, String listener, String address) implements ShardControlMessage {
    }

    /** To a worker: whether to accept the client. */
    record Admitted(long number, ConnectionAdmission.Decision decision) implements ShardControlMessage {
    }

    /** To the control loop: an accepted client has disconnected. */
    record Left(String listener, String address) implements ShardControlMessage {
    }
}
