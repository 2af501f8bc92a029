package dev.seedlog.log.directory;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.LogEvent;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.io.LogContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes or quarantines a shard's logs. In both cases the partition directory is renamed immediately. A deleted log's
 * files are removed after a delay, while a quarantined log's files are kept.
 */
public final class LogDeleter {

    private static final Logger LOGGER = LoggerFactory.getLogger(LogDeleter.class);
    private static final long NANOS_PER_MS = 1_000_000;
    /**
     * Once this many logs await deletion, longer topic-level delays are capped at the default delay, because each
     * waiting log uses heap.
     */
    private static final int MAX_LONG_DELAYS = 1_000;

    private final LogContext context;
    private final BooleanSupplier open;
    private final Consumer<TopicPartition> forget;
    /** Pending removals of durably renamed directories. One runs per event loop iteration, as thousands may be due. */
    private final ArrayDeque<Runnable> removals = new ArrayDeque<>();
    private final Timer nextRemoval;
    private long pendingBytes;
    private int pendingLogs;

    /**
     * @param open whether the log directory is still open; deletion stops when this becomes false
     * @param forget removes a log from the checkpoints
     */
    LogDeleter(LogContext context, BooleanSupplier open, Consumer<TopicPartition> forget) {
        this.context = context;
        this.open = open;
        this.forget = forget;
        this.nextRemoval = context.timers().create("log directory removal", this::removeNext);
    }

    /**
     * Renames a log's directory, and deletes it after the configured delay.
     *
     * @param withTopic whether the topic was deleted, in which case quarantined files are deleted too
     */
    void delete(PartitionLog log, boolean withTopic) {
        long sizeBytes = log.sizeBytes();
        close(log);
        String renamed = context.health().directory() + "/" + LogFileNames.deletedDirectory(log.partition(),
                uniqueId());
        rename(log.directory(), renamed, "deleting ");
        pendingBytes += sizeBytes;
        pendingLogs++;
        long maxDelayMs =
                pendingLogs > MAX_LONG_DELAYS ? LogConfig.DEFAULT.fileDeleteDelayMs() : Long.MAX_VALUE / NANOS_PER_MS;
        context.timers().create("log directory delete", () -> {
            pendingBytes -= sizeBytes;
            pendingLogs--;
            deleteRenamed(renamed, withTopic);
        }).startIn(Math.min(log.config().fileDeleteDelayMs(), maxDelayMs) * NANOS_PER_MS);
    }

    /**
     * Deletes a quarantined log without a delay, but keeps any quarantined files inside the log's directory.
     *
     * @throws DiskException if the directory cannot be renamed, for example because an operator has removed it
     */
    public void deleteQuarantined(String directory, TopicPartition partition) {
        String renamed = context.health().directory() + "/" + LogFileNames.deletedDirectory(partition, uniqueId());
        context.disk().rename(directory, renamed);
        deleteRenamed(renamed, false);
    }

    /** The total size of the deleted logs that are still waiting for the deletion delay to pass. */
    public long pendingBytes() {
        return pendingBytes;
    }

    private void close(PartitionLog log) {
        context.health().check();
        log.close();
        forget.accept(log.partition());
    }

    /** Quarantines a log by renaming its directory. The log is never written to again. */
    void quarantine(PartitionLog log, QuarantineReason reason) {
        close(log);
        String renamed = quarantine(log.partition(), log.directory(), reason);
        context.probes().report(LOGGER,
                new LogEvent.QuarantinedLog(log.partition(), log.topicId(), log.extent(), renamed,
                        reason.toString(), log.sizeBytes()));
    }

    private String quarantine(TopicPartition partition, String directory, QuarantineReason reason) {
        String renamed = context.health().directory() + "/"
                + LogFileNames.strayDirectory(partition, reason.inName(), uniqueId());
        rename(directory, renamed, "renaming ");
        // An entire log was quarantined.
        context.probes().hit("log.stray");
        return renamed;
    }

    private void rename(String from, String to, String what) {
        try {
            context.disk().rename(from, to);
        } catch (DiskException e) {
            throw context.health().fail(what + from, e);
        }
    }

    /** Flushes the rename before deleting. Otherwise, a power failure could bring back a partially deleted log. */
    private void deleteRenamed(String directory, boolean withTopic) {
        whileOpen(directory, () -> context.disk().flushDirectory(context.health().directory(),
                failure -> whileOpen(directory, () -> {
                    if (failure != null) {
                        throw failure;
                    }
                    removals.add(() -> whileOpen(directory, () -> deleteNow(context.disk(), directory, withTopic)));
                    nextRemoval.startIn(0);
                })));
    }

    private void removeNext() {
        removals.remove().run();
        if (!removals.isEmpty()) {
            nextRemoval.startIn(0);
        }
    }

    private void whileOpen(String directory, Runnable step) {
        if (open.getAsBoolean()) {
            try {
                step.run();
            } catch (DiskException e) {
                context.health().fail("deleting " + directory, e);
            }
        }
    }

    /**
     * Deletes a directory and its files, unless an operator has already done so to free disk space.
     *
     * @param withTopic if false, quarantined files are kept, and the directory that contains them is quarantined. This
     *     includes files named {@code refetched}, because the log may have lost their records since they were verified
     */
    static void deleteNow(Disk disk, String directory, boolean withTopic) {
        if (!disk.exists(directory)) {
            return;
        }
        List<String> kept = new ArrayList<>();
        for (DirectoryEntry entry : disk.list(directory)) {
            if (!withTopic && LogFileNames.isStraySegment(entry.name())) {
                kept.add(entry.name());
            } else if (!entry.name().equals(LogFileNames.PARTITION_METADATA)) {
                SmallFiles.deleteIfExists(disk, directory + "/" + entry.name());
            }
        }
        if (kept.isEmpty()) {
            // The topic id is only needed if files are kept, so that they can be deleted along with the topic later.
            SmallFiles.deleteIfExists(disk, directory + "/" + LogFileNames.PARTITION_METADATA);
            SmallFiles.deleteIfExists(disk, directory);
            return;
        }
        int nameAt = directory.lastIndexOf('/') + 1;
        String name = directory.substring(nameAt, directory.lastIndexOf(LogFileNames.DELETE_DIRECTORY));
        String stray = directory.substring(0, nameAt) + LogFileNames.hiddenFromKafka(name + LogFileNames.STRAY);
        disk.rename(directory, stray);
        LOGGER.warn("Keeping {}, which contains the quarantined files {} of a replica that was moved or removed",
                stray, kept);
    }

    private Uuid uniqueId() {
        return new Uuid(context.random().nextLong(), context.random().nextLong());
    }
}
