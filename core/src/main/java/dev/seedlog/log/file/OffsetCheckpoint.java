package dev.seedlog.log.file;

import dev.seedlog.base.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes and decodes checkpoint files that store one offset per partition. */
public final class OffsetCheckpoint {

    private static final int FIELDS = 3;

    private OffsetCheckpoint() {
    }

    /** Encodes the offsets with a checksum. */
    public static byte[] encode(SortedMap<TopicPartition, Long> offsets) {
        return CheckpointText.encodeWithChecksum(lines(offsets), FIELDS);
    }

    /**
     * Encodes the cleaner checkpoint. The checksum entry uses a different partition number in each log directory,
     * because Kafka's log cleaner merges the checkpoints of all directories and its thread dies on a duplicate
     * partition.
     */
    public static byte[] encodeForCleaner(SortedMap<TopicPartition, Long> offsets, String directory) {
        int partition = (int) CheckpointText.checksumOf(List.of(directory)) & Integer.MAX_VALUE;
        return CheckpointText.encodeWithChecksum(lines(offsets), FIELDS, partition);
    }

    /** Encodes the offsets as Kafka does. */
    public static byte[] encodeWithoutChecksum(SortedMap<TopicPartition, Long> offsets) {
        return CheckpointText.encode(lines(offsets));
    }

    private static List<String> lines(SortedMap<TopicPartition, Long> offsets) {
        List<String> lines = new ArrayList<>(offsets.size());
        for (Map.Entry<TopicPartition, Long> entry : offsets.entrySet()) {
            TopicPartition partition = entry.getKey();
            lines.add(partition.topic() + " " + partition.partition() + " " + entry.getValue());
        }
        return lines;
    }

    /**
     * Decodes the offsets.
     *
     * @throws CorruptFileException if the file is malformed
     */
    public static SortedMap<TopicPartition, Long> decode(String path, byte[] bytes) {
        SortedMap<TopicPartition, Long> offsets = new TreeMap<>();
        for (String[] fields : CheckpointText.decode(path, bytes, FIELDS)) {
            int partition = CheckpointText.smallNumber(path, fields[1]);
            long offset = CheckpointText.number(path, fields[2]);
            if (partition < 0 || offset < 0) {
                throw new CorruptFileException(path, "offset " + offset + " of partition " + partition);
            }
            offsets.put(new TopicPartition(fields[0], partition), offset);
        }
        return offsets;
    }
}
