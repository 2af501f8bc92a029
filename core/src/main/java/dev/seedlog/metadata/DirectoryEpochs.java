package dev.seedlog.metadata;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.wire.UnknownTaggedField;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The epochs of a broker's log directories, which rise while the broker runs. The broker sends them in a tagged field
 * of its registration and heartbeats, and the controller stores them in the same field of its records. Kafka ignores
 * that field.
 *
 * <p>A directory with a lower epoch than the stored one was restored from a copy. {@link DirectoryHistory} shows the
 * same for a copy that an earlier process wrote.
 *
 * @param byDirectory the epochs by directory id
 */
public record DirectoryEpochs(SortedMap<Uuid, Long> byDirectory) {

    /** The epochs of no directory. */
    public static final DirectoryEpochs NONE = new DirectoryEpochs(new TreeMap<>());

    /** Far above the tags that Kafka assigns, and above that of {@link DirectoryHistory}. */
    private static final int TAG = 10_001;
    private static final int ENTRY_BYTES = 3 * Long.BYTES;

    /** Copies the map. */
    public DirectoryEpochs {
        byDirectory = Collections.unmodifiableSortedMap(new TreeMap<>(byDirectory));
    }

    /** The epochs among the tagged fields of a message, as far as they are well-formed. */
    public static DirectoryEpochs in(List<UnknownTaggedField> fields) {
        SortedMap<Uuid, Long> epochs = new TreeMap<>();
        fields.stream().filter(field -> field.tag() == TAG).forEach(field -> {
            ByteBuffer bytes = ByteBuffer.wrap(field.data().toByteArray());
            while (bytes.remaining() >= ENTRY_BYTES) {
                epochs.put(new Uuid(bytes.getLong(), bytes.getLong()), bytes.getLong());
            }
        });
        return new DirectoryEpochs(epochs);
    }

    /** The tagged field, or none if there is no directory. */
    public List<UnknownTaggedField> toFields() {
        ByteBuffer bytes = ByteBuffer.allocate(ENTRY_BYTES * byDirectory.size());
        byDirectory.forEach((id, epoch) -> bytes.putLong(id.mostSignificantBits()).putLong(id.leastSignificantBits())
                .putLong(epoch));
        return byDirectory.isEmpty() ? List.of() : List.of(new UnknownTaggedField(TAG, BufferSlice.of(bytes.array())));
    }

    /** The epoch of a directory; 0 if it is not known. */
    public long of(Uuid directory) {
        return byDirectory.getOrDefault(directory, 0L);
    }

    /** These epochs, with the higher ones that a broker has reported for the given directories. */
    public DirectoryEpochs raisedTo(DirectoryEpochs reported, List<Uuid> directories) {
        SortedMap<Uuid, Long> raised = new TreeMap<>(byDirectory);
        directories.stream().filter(id -> reported.of(id) > of(id)).forEach(id -> raised.put(id, reported.of(id)));
        return new DirectoryEpochs(raised);
    }

    /** The directories whose epochs here are lower than in {@code stored}. */
    public List<Uuid> behind(DirectoryEpochs stored) {
        return byDirectory.keySet().stream().filter(id -> of(id) < stored.of(id)).toList();
    }
}
