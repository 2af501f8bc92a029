package dev.seedlog.sim.oracle;

import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.simworld.SimNode;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks that retention deletes a segment only if all its records are older than {@code retention.ms}, or if the
 * segments after it have at least {@code retention.bytes}.
 */
record RetentionCheck(boolean deletes, long retentionMs, long retentionBytes) {

    private static final String WEEK_MS = "604800000";

    /** Creates the check with the configuration of a topic. */
    RetentionCheck(ConfigsImage configs, String topic) {
        this(value(configs, topic, "cleanup.policy", "delete").contains("delete"),
                Long.parseLong(value(configs, topic, "retention.ms", WEEK_MS)),
                Long.parseLong(value(configs, topic, "retention.bytes", "-1")));
    }

    private static String value(ConfigsImage configs, String topic, String key, String otherwise) {
        String value = configs.value(ConfigResource.topic(topic), key);
        return value == null ? otherwise : value;
    }

    /** Whether a topic is compacted. */
    static boolean compacts(ConfigsImage configs, String topic) {
        return value(configs, topic, "cleanup.policy", "delete").contains("compact");
    }

    /**
     * Describes why a log must not advance its start offset from {@code before} to {@code start}.
     *
     * @return null if it may
     */
    String wrong(SimNode node, String directory, long before, long start) {
        List<String> segments = ReplicaLog.segments(node.disk(), directory);
        if (!deletes || segments.stream().noneMatch(name -> LogFileNames.offsetOf(name) == start)) {
            return "deletes the records before offset " + start + " without a DeleteRecords request";
        }
        long bytesBehind = 0;
        long endOffset = Long.MAX_VALUE;
        for (int i = segments.size() - 1; i >= 0; i--) {
            byte[] content = node.disk().soundContent(directory + "/" + segments.get(i));
            boolean fine = endOffset > start || endOffset <= before || retentionBytes >= 0
                    && bytesBehind >= retentionBytes;
            if (!fine && !isOld(content, node.clock().epochMillis())) {
                return "deletes the segment before offset " + endOffset + ", which is not older than " + retentionMs
                        + " ms, though only " + bytesBehind + " bytes are behind it";
            }
            bytesBehind += content.length;
            endOffset = LogFileNames.offsetOf(segments.get(i));
        }
        return null;
    }

    private boolean isOld(byte[] segment, long nowMs) {
        BatchCursor cursor = new BatchCursor().wrap(new UnsafeBuffer(segment), 0, segment.length);
        boolean old = retentionMs >= 0;
        while (cursor.next() == BatchCursor.Step.BATCH) {
            old &= nowMs - cursor.batch().maxTimestamp() > retentionMs;
        }
        return old;
    }
}
