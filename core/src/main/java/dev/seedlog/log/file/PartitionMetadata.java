package dev.seedlog.log.file;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.OpenMode;
import dev.seedlog.env.Probes;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes {@code partition.metadata}, which stores the partition's topic id (KIP-516). */
public final class PartitionMetadata {

    private static final Logger LOGGER = LoggerFactory.getLogger(PartitionMetadata.class);
    private static final String VERSION_LABEL = "version:";
    private static final String TOPIC_ID_LABEL = "topic_id:";

    private PartitionMetadata() {
    }

    /** Encodes a topic id. */
    public static byte[] encode(Uuid topicId) {
        return ("version: 0\ntopic_id: " + topicId).getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Decodes the topic id.
     *
     * @throws CorruptFileException if the file is malformed or the id is zero
     */
    public static Uuid decode(String path, byte[] bytes) {
        String[] lines = new String(bytes, StandardCharsets.UTF_8).split("\n", -1);
        if (lines.length < 2 || !lines[0].startsWith(VERSION_LABEL) || !lines[1].startsWith(TOPIC_ID_LABEL)) {
            throw new CorruptFileException(path, "version or topic_id is missing");
        }
        if (CheckpointText.number(path, lines[0].substring(VERSION_LABEL.length()).strip()) < 0) {
            throw new CorruptFileException(path, "its version is negative");
        }
        Uuid topicId;
        try {
            topicId = Uuid.parse(lines[1].substring(TOPIC_ID_LABEL.length()).strip());
        } catch (IllegalArgumentException e) {
            throw new CorruptFileException(path, String.valueOf(e.getMessage()));
        }
        if (topicId.isZero()) {
            throw new CorruptFileException(path, "its topic id is zero");
        }
        return topicId;
    }

    /** Reads the topic id from a partition directory. Returns the zero id if the file is missing or corrupt. */
    public static Uuid read(Disk disk, Probes probes, String directory) {
        try {
            byte[] bytes = SmallFiles.read(disk, path(directory));
            return bytes == null ? Uuid.ZERO : decode(path(directory), bytes);
        } catch (CorruptFileException e) {
            LOGGER.warn("{}; the topic's id is not known", e.getMessage());
            probes.hit("log.partition-metadata.corrupt");
            return Uuid.ZERO;
        }
    }

    /** Writes the file to a partition's directory, without a flush. */
    public static void write(Disk disk, String directory, Uuid topicId) {
        String path = path(directory);
        SmallFiles.writeTemporary(disk, path, encode(topicId)).close();
        disk.rename(path + LogFileNames.TEMPORARY, path);
    }

    /** Opens the file in a partition's directory, to flush it. */
    public static DiskFile open(Disk disk, String directory) {
        return disk.open(path(directory), OpenMode.READ_WRITE);
    }

    private static String path(String directory) {
        return directory + "/" + LogFileNames.PARTITION_METADATA;
    }
}
