package dev.seedlog.log;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.PartitionMetadata;
import dev.seedlog.log.segment.LogContext;
import dev.seedlog.log.segment.Segment;

/**
 * Identifies where a log is stored, and creates or opens the log at that location.
 *
 * @param context the resources shared by all logs on the same shard and log directory
 * @param partition the partition
 * @param directory the path of the partition directory
 */
public record LogLocation(LogContext context, TopicPartition partition, String directory) {

    /** The default location: a directory named after the partition. */
    public static LogLocation of(LogContext context, TopicPartition partition) {
        return in(context, partition, partition.toString());
    }

    /** A location with this directory name, in the log directory of the context. */
    public static LogLocation in(LogContext context, TopicPartition partition, String name) {
        return new LogLocation(context, partition, context.health().directory() + "/" + name);
    }

    /** A new location for a copy that will replace the partition's log in another log directory. */
    public static LogLocation ofCopy(LogContext context, TopicPartition partition) {
        Uuid unique = new Uuid(context.random().nextLong(), context.random().nextLong());
        return in(context, partition, LogFileNames.futureDirectory(partition, unique));
    }

    /** The kind of log stored at this location. */
    public LogKind kind() {
        return LogKind.of(partition, directory);
    }

    /**
     * Creates an empty log and its directory.
     *
     * @param topicId the topic's id, or {@link Uuid#ZERO} if it has none
     * @throws LogDirectoryOffline if that fails
     */
    public PartitionLog create(Uuid topicId, LogConfig config, TurnWrites writes, PartitionLog.Listener listener) {
        context.health().check();
        try {
            boolean isNew = !context.disk().exists(directory);
            context.disk().createDirectories(directory);
            if (!topicId.isZero()) {
                PartitionMetadata.write(context.disk(), directory, topicId);
            }
            LogState state = new LogState(this, topicId, config);
            state.segments.add(isNew ? Segment.createFirst(context, directory, config)
                    : Segment.create(context, directory, 0, config));
            PartitionLog log = new PartitionLog(state, writes, listener);
            log.flushes().onCreated();
            return log;
        } catch (DiskException e) {
            throw context.health().fail("creating " + directory, e);
        }
    }

    /** Opens the log from a recovery result. The log takes ownership of the contents of {@code recovered}. */
    public PartitionLog open(RecoveredState recovered, LogConfig config, TurnWrites writes,
            PartitionLog.Listener listener) {
        PartitionLog log = new PartitionLog(new LogState(this, recovered, config), writes, listener);
        log.flushes().onRecovered(recovered.unflushed());
        return log;
    }
}
