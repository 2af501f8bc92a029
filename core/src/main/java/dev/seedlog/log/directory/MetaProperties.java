package dev.seedlog.log.directory;

import dev.seedlog.base.Uuid;
import dev.seedlog.log.file.CheckpointText;
import dev.seedlog.log.file.CorruptFileException;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The contents of {@code meta.properties}: the cluster id, node id and directory id of a log directory. Files are
 * written as version 1. Version 0 can also be read; it stores the node id as {@code broker.id}, and all its properties
 * are optional.
 *
 * @param clusterId the cluster id, or null if absent from a version 0 file
 * @param nodeId the node id, or -1 if absent from a version 0 file
 * @param directoryId the directory id (KIP-858), or null if absent
 */
public record MetaProperties(@Nullable String clusterId, int nodeId, @Nullable Uuid directoryId) {

    /** Troubleshooting advice appended to errors about an unreadable or mismatched node identity. */
    public static final String ADVICE = "see specs/guides/repair.md, \"Repair corrupt node identity files\"";

    private static final String VERSION = "version";
    private static final String CLUSTER_ID = "cluster.id";
    private static final String NODE_ID = "node.id";
    private static final String BROKER_ID = "broker.id";
    private static final String DIRECTORY_ID = "directory.id";

    /** Encodes version 1. */
    public byte[] encode() {
        StringBuilder text = new StringBuilder();
        text.append(CLUSTER_ID).append('=').append(clusterId).append('\n');
        if (directoryId != null) {
            text.append(DIRECTORY_ID).append('=').append(directoryId).append('\n');
        }
        text.append(NODE_ID).append('=').append(nodeId).append('\n').append(VERSION).append("=1\n");
        return text.toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    /**
     * Reads a file.
     *
     * @throws CorruptFileException if a value is missing or cannot be read
     */
    public static MetaProperties decode(String path, byte[] bytes) {
        SortedMap<String, String> values = parse(new String(bytes, StandardCharsets.ISO_8859_1));
        long version = CheckpointText.number(path, values.getOrDefault(VERSION, "0"));
        if (version != 0 && version != 1) {
            throw new CorruptFileException(path, "version " + version + " is not known");
        }
        String clusterId = values.get(CLUSTER_ID);
        String node = values.get(version == 0 ? BROKER_ID : NODE_ID);
        if (version == 1 && (clusterId == null || node == null)) {
            throw new CorruptFileException(path, (clusterId == null ? CLUSTER_ID : NODE_ID) + " is missing");
        }
        boolean isNewer = values.containsKey(NODE_ID) || values.containsKey(DIRECTORY_ID);
        if (!values.containsKey(VERSION) && (isNewer || node == null)) {
            // Otherwise, a corrupt file could make the directory look unowned, and it would be given a new identity.
            throw new CorruptFileException(path, VERSION + " is missing");
        }
        Uuid directoryId = null;
        if (values.containsKey(DIRECTORY_ID)) {
            try {
                directoryId = Uuid.parse(values.get(DIRECTORY_ID));
            } catch (IllegalArgumentException e) {
                throw new CorruptFileException(path, DIRECTORY_ID + ": " + e.getMessage());
            }
        }
        return new MetaProperties(clusterId, node == null ? -1 : CheckpointText.smallNumber(path, node), directoryId);
    }

    /** Whether a valid file has version 0, which only brokers with ZooKeeper write. */
    static boolean isOfZooKeeper(byte[] bytes) {
        return parse(new String(bytes, StandardCharsets.ISO_8859_1)).getOrDefault(VERSION, "0").equals("0");
    }

    /** Parses Java's properties format, as far as this file uses it: keys and values have no blanks or line breaks. */
    static SortedMap<String, String> parse(String text) {
        SortedMap<String, String> values = new TreeMap<>();
        for (String line : text.split("[\r\n]+")) {
            String content = line.strip();
            if (content.isEmpty() || content.charAt(0) == '#' || content.charAt(0) == '!') {
                continue;
            }
            int separator = 0;
            while (separator < content.length() && "=: \t".indexOf(content.charAt(separator)) < 0) {
                separator++;
            }
            int value = separator;
            while (value < content.length() && "=: \t".indexOf(content.charAt(value)) >= 0) {
                value++;
            }
            values.put(content.substring(0, separator), unescaped(content.substring(value)));
        }
        return values;
    }

    private static String unescaped(String value) {
        return value.replace("\\", "");
    }
}
