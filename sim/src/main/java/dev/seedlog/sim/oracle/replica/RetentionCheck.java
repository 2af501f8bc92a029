package dev.seedlog.sim.oracle.replica;

import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.simworld.SimNode;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks that retention deletes a segment only if all its records are older than {@code retention.ms}, or if the
 * segments after it total at least {@code retention.bytes}.
 *
 * @param waitsForWrite whether no retention time is set, so that the last write must be as old as the records
 */
public record RetentionCheck(String policy, long retentionMs, boolean waitsForWrite, long retentionBytes,
        long deleteRetentionMs) {

    private static final String WEEK_HOURS = "168";
    private static final String DAY_MS = "86400000";

    /** The retention of a topic on a broker: by the topic's configuration, else by the broker's. */
    static RetentionCheck of(ConfigsImage configs, String topic, ServerNode server) {
        Map<String, String> ofAll = configs.of(ConfigResource.ALL_BROKERS);
        Map<String, String> ofBroker = configs.of(ConfigResource.broker(server.id()));
        BinaryOperator<String> broker =
                (name, absent) -> ofBroker.getOrDefault(name, ofAll.getOrDefault(name, server.setting(name, absent)));
        Map<String, String> config = configs.of(ConfigResource.topic(topic));
        String retentionMs = config.getOrDefault("retention.ms", broker.apply("log.retention.ms", ""));
        return new RetentionCheck(
                config.getOrDefault("cleanup.policy", broker.apply("log.cleanup.policy", "delete")),
                retentionMs.isEmpty() ? coarseRetentionMs(broker) : number(retentionMs),
                retentionMs.isEmpty() && broker.apply("log.retention.minutes", "").isEmpty()
                        && broker.apply("log.retention.hours", "").isEmpty(),
                number(
                        config.getOrDefault("retention.bytes", broker.apply("log.retention.bytes", "-1"))),
                number(config.getOrDefault("delete.retention.ms",
                        broker.apply("log.cleaner.delete.retention.ms", DAY_MS))));
    }

    private static long coarseRetentionMs(BinaryOperator<String> broker) {
        String minutes = broker.apply("log.retention.minutes", "");
        return !minutes.isEmpty() ? Duration.ofMinutes(Long.parseLong(minutes)).toMillis()
                : Duration.ofHours(Long.parseLong(broker.apply("log.retention.hours", WEEK_HOURS))).toMillis();
    }

    private static long number(String configValue) {
        return Long.parseLong(configValue.trim());
    }

    /** The retention time; {@link Long#MAX_VALUE} if no record expires by age. */
    public long maxAgeMs() {
        return policy.contains("delete") && retentionMs >= 0 ? retentionMs : Long.MAX_VALUE;
    }

    boolean compacts() {
        return policy.contains("compact");
    }

    /** Describes why a log must not advance its start offset from {@code before} to {@code start}; null if it may. */
    @Nullable String violation(SimNode node, String directory, long before, long start, long nowMs) {
        List<String> segments = liveSegments(node, directory);
        if (!policy.contains("delete") || segments.stream().noneMatch(name -> LogFileNames.offsetOf(name) == start)) {
            return "deletes the records before offset " + start + " without a DeleteRecords request";
        }
        long bytesBehind = 0;
        long endOffset = Long.MAX_VALUE;
        for (int i = segments.size() - 1; i >= 0 && endOffset > before; i--) {
            String path = directory + "/" + segments.get(i);
            boolean isSurplus = retentionBytes >= 0 && bytesBehind >= retentionBytes;
            if (endOffset <= start && !isSurplus && !isExpired(node, path, nowMs)) {
                return tooEarly("segment", endOffset, bytesBehind);
            }
            bytesBehind += node.disk().soundContent(path).length;
            endOffset = LogFileNames.offsetOf(segments.get(i));
        }
        return null;
    }

    /**
     * Describes why a tiered partition must not drop its oldest batches; null if it may.
     *
     * @param keptBytes the size of the batches after them, each counted once
     * @param maxWriteAgeMs how long ago any write or upload of the run may seem to a node
     */
    @Nullable String violation(Collection<UploadedPartition.Batch> dropped, long keptBytes, long nowMs,
            long maxWriteAgeMs) {
        long bytesBehind = keptBytes + dropped.stream().mapToLong(UploadedPartition.Batch::sizeBytes).sum();
        for (UploadedPartition.Batch batch : dropped) {
            bytesBehind -= batch.sizeBytes();
            boolean isSurplus = retentionBytes >= 0 && bytesBehind >= retentionBytes;
            boolean isExpired = retentionMs >= 0 && nowMs - batch.maxTimestampMs() > retentionMs
                    && (!waitsForWrite || maxWriteAgeMs > retentionMs);
            if (!policy.contains("delete") || (!isSurplus && !isExpired)) {
                return tooEarly("batch", batch.endOffset(), bytesBehind);
            }
        }
        return null;
    }

    /** Whether retention must delete the first segment of a log that is not tiered, and whose records are committed. */
    boolean mustDeleteOldest(SimNode node, String directory, long nowMs) {
        List<String> segments = liveSegments(node, directory);
        if (!policy.contains("delete") || segments.isEmpty()) {
            return false;
        }
        String oldest = directory + "/" + segments.get(0);
        boolean isSurplus = retentionBytes >= 0 && segments.size() > 1 && segments.stream().skip(1)
                .mapToLong(name -> node.disk().soundContent(directory + "/" + name).length).sum() >= retentionBytes;
        return isSurplus || (isExpired(node, oldest, nowMs)
                && !ReplicaLog.of(node.disk().soundContent(oldest)).records().isEmpty());
    }

    /** Whether a quarantined file may be deleted because of its age. Corrupt batches have no age. */
    boolean allowsDeletion(String fileName, byte[] content, long nowMs) {
        long newestMs = LogFileNames.quarantineTimeMs(fileName).orElse(nowMs);
        for (BatchCursor cursor = ReplicaLog.batches(content); cursor.next() == BatchCursor.Step.BATCH;) {
            newestMs = cursor.batch().isCrcValid() ? Math.max(newestMs, cursor.batch().maxTimestamp()) : newestMs;
        }
        return policy.contains("delete") && retentionMs >= 0 && nowMs - newestMs > retentionMs;
    }

    /** The log's segment files. A compacted segment keeps its swap suffix briefly after it has replaced others. */
    private static List<String> liveSegments(SimNode node, String directory) {
        List<String> names = node.disk().names(directory, false);
        Predicate<String> isSwappedIn = name -> name.endsWith(LogFileNames.LOG + LogFileNames.SWAP)
                && !names.contains(name.substring(0, name.length() - LogFileNames.SWAP.length()));
        return names.stream().filter(isSwappedIn.or(name -> name.endsWith(LogFileNames.LOG))).toList();
    }

    private String tooEarly(String part, long endOffset, long bytesBehind) {
        return "deletes the " + part + " before offset " + endOffset + ", which is not older than " + retentionMs
                + " ms, though only " + bytesBehind + " bytes follow it";
    }

    private boolean isExpired(SimNode node, String path, long nowMs) {
        byte[] segment = node.disk().soundContent(path);
        boolean isWriteOld = segment.length == 0 || nowMs - node.disk().lastModifiedMs(path) > retentionMs;
        boolean expired = retentionMs >= 0 && (!waitsForWrite || isWriteOld);
        for (BatchCursor cursor = ReplicaLog.batches(segment); cursor.next() == BatchCursor.Step.BATCH;) {
            // Compaction may keep a batch header, with its timestamp, after it has removed the records.
            expired &= cursor.batch().recordCount() == 0 || nowMs - cursor.batch().maxTimestamp() > retentionMs;
        }
        return expired;
    }
}
