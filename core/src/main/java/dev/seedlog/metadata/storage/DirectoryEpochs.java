package dev.seedlog.metadata.storage;

import dev.seedlog.base.Uuid;
import dev.seedlog.wire.extension.DirectoryEpochsField;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A counter (epoch) for each of a broker's log directories, used to detect a directory that was restored from a backup.
 * The epochs increase while the broker runs. The broker sends them in a tagged field of its registration and
 * heartbeats, and the controller stores them in the same tagged field of its metadata records. Kafka ignores the field.
 *
 * <p>A directory whose epoch is lower than the stored epoch was restored from a backup. {@code DirectoryHistory}
 * detects backups that were taken during an earlier incarnation of the broker.
 *
 * @param byDirectory the epochs by directory id
 */
public record DirectoryEpochs(SortedMap<Uuid, Long> byDirectory) {

    /** The epochs of no directory. */
    public static final DirectoryEpochs NONE = new DirectoryEpochs(new TreeMap<>());

    /** Copies the map. */
    public DirectoryEpochs {
        byDirectory = Collections.unmodifiableSortedMap(new TreeMap<>(byDirectory));
    }

    /** The epochs in a field; none if it is absent. */
    public static DirectoryEpochs from(@Nullable DirectoryEpochsField field) {
        SortedMap<Uuid, Long> epochs = new TreeMap<>();
        if (field != null) {
            field.directories().forEach(entry -> epochs.put(entry.id(), entry.epoch()));
        }
        return new DirectoryEpochs(epochs);
    }

    /** The tagged field; null if there is no directory. */
    public @Nullable DirectoryEpochsField toField() {
        return byDirectory.isEmpty() ? null : new DirectoryEpochsField(byDirectory.entrySet().stream()
                .map(entry -> new DirectoryEpochsField.Entry(entry.getKey(), entry.getValue())).toList());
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
