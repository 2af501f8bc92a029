package dev.seedlog.metadata;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.wire.UnknownTaggedField;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The last processes that used a log directory. If the registered one is not among them, the directory was restored
 * from an older copy. A broker sends this in a tagged field of its registration, which Kafka ignores. The broker cannot
 * decide by itself, because its metadata log may be as old.
 *
 * @param directory the directory's id
 * @param incarnations the incarnation ids of the processes; empty if they are not known
 */
public record DirectoryHistory(Uuid directory, List<Uuid> incarnations) {

    /** Far above the tags that Kafka assigns. */
    private static final int TAG = 10_000;
    private static final int UUID_BYTES = 2 * Long.BYTES;
    private static final int HEADER_BYTES = UUID_BYTES + Integer.BYTES;

    /** Copies the list. */
    public DirectoryHistory {
        incarnations = List.copyOf(incarnations);
    }

    /** Whether the directory is from before a registration that it was part of. */
    public boolean isOlderThan(BrokerImage registered) {
        return registered.logDirs().contains(directory) && !incarnations.isEmpty()
                && !incarnations.contains(registered.incarnationId());
    }

    /** The histories among the tagged fields of a registration, as far as they are well-formed. */
    public static List<DirectoryHistory> in(List<UnknownTaggedField> fields) {
        List<DirectoryHistory> histories = new ArrayList<>();
        fields.stream().filter(field -> field.tag() == TAG).forEach(field -> {
            ByteBuffer bytes = ByteBuffer.wrap(field.data().toByteArray());
            while (bytes.remaining() >= HEADER_BYTES) {
                Uuid directory = readUuid(bytes);
                List<Uuid> incarnations = new ArrayList<>();
                for (int left = bytes.getInt(); left > 0 && bytes.remaining() >= UUID_BYTES; left--) {
                    incarnations.add(readUuid(bytes));
                }
                histories.add(new DirectoryHistory(directory, incarnations));
            }
        });
        return histories;
    }

    /** The tagged field with the histories of a broker's directories. */
    public static UnknownTaggedField toField(List<DirectoryHistory> histories) {
        ByteBuffer bytes = ByteBuffer.allocate(
                histories.stream().mapToInt(each -> HEADER_BYTES + UUID_BYTES * each.incarnations.size()).sum());
        for (DirectoryHistory history : histories) {
            writeUuid(bytes, history.directory);
            bytes.putInt(history.incarnations.size());
            history.incarnations.forEach(id -> writeUuid(bytes, id));
        }
        return new UnknownTaggedField(TAG, BufferSlice.of(bytes.array()));
    }

    private static Uuid readUuid(ByteBuffer bytes) {
        return new Uuid(bytes.getLong(), bytes.getLong());
    }

    private static void writeUuid(ByteBuffer bytes, Uuid id) {
        bytes.putLong(id.mostSignificantBits()).putLong(id.leastSignificantBits());
    }
}
