package dev.seedlog.quorum.storage;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.json.JsonException;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.file.CheckpointText;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.FileReplacement;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.raft.QuorumState;
import dev.seedlog.raft.QuorumStateFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Persists the Raft epoch and vote in the {@code quorum-state} file. Only one write is in flight at a time. If several
 * updates arrive during a write, only the latest is written next.
 *
 * <p>Seedlog adds a second line to the file, containing a checksum of the first line. Apache Kafka reads and writes
 * only the first line.
 */
public final class QuorumStateStore {

    private record Content(long generation, byte[] bytes) {
    }

    private final Disk disk;
    private final String directory;
    private final LongConsumer onPersisted;
    private final Consumer<DiskException> onFailure;
    private @Nullable Content writing;
    private @Nullable Content waiting;

    /** @param onPersisted called asynchronously with the generation of each write that has become durable */
    public QuorumStateStore(Disk disk, String directory, LongConsumer onPersisted, Consumer<DiskException> onFailure) {
        this.disk = disk;
        this.directory = directory;
        this.onPersisted = onPersisted;
        this.onFailure = onFailure;
    }

    /**
     * Reads the file.
     *
     * @return the initial state if it does not exist
     * @throws CorruptFileException if it is invalid
     */
    public static QuorumState read(Disk disk, String directory) {
        String path = directory + "/" + QuorumStateFile.NAME;
        byte[] bytes = SmallFiles.read(disk, path, QuorumStateFile.MAX_SIZE_BYTES);
        String[] lines = bytes == null ? new String[0] : new String(bytes, StandardCharsets.UTF_8).split("\n", 2);
        if (lines.length == 2 && !lines[1].isBlank() && !lines[1].equals(checksumLine(lines[0]))) {
            throw new CorruptFileException(path, "its checksum is wrong");
        }
        try {
            return bytes == null ? QuorumState.INITIAL : QuorumStateFile.read(bytes);
        } catch (JsonException e) {
            throw new CorruptFileException(path, String.valueOf(e.getMessage()));
        }
    }

    private static String checksumLine(String state) {
        return "#crc32c " + CheckpointText.checksumOf(List.of(state)) + "\n";
    }

    /** Appends the checksum line to a serialized quorum state. */
    public static byte[] withChecksum(byte[] bytes) {
        String state = new String(bytes, StandardCharsets.UTF_8);
        return (state + "\n" + checksumLine(state)).getBytes(StandardCharsets.UTF_8);
    }

    public void write(long generation, byte[] bytes) {
        waiting = new Content(generation, withChecksum(bytes));
        if (writing == null) {
            writeNext();
        }
    }

    public boolean isWriting() {
        return writing != null;
    }

    private void writeNext() {
        writing = waiting;
        waiting = null;
        FileReplacement.start(disk, directory, QuorumStateFile.NAME, requireNonNull(writing).bytes(), this::onDone);
    }

    private void onDone(@Nullable DiskException failure) {
        if (failure != null) {
            onFailure.accept(failure);
            return;
        }
        long generation = requireNonNull(writing).generation();
        writing = null;
        try {
            if (waiting != null) {
                writeNext();
            }
        } catch (DiskException e) {
            onFailure.accept(e);
            return;
        }
        onPersisted.accept(generation);
    }

    /** Returns whether Apache Kafka last wrote the file. Kafka rewrites it on every startup, without a checksum. */
    static boolean isOfKafka(Disk disk, String directory) {
        try {
            byte[] bytes =
                    SmallFiles.read(disk, directory + "/" + QuorumStateFile.NAME, QuorumStateFile.MAX_SIZE_BYTES);
            String text = bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
            return text.endsWith("}") && !text.contains("\n");
        } catch (DiskException | CorruptFileException e) {
            // The error is reported later, when the quorum reads its state.
            return false;
        }
    }
}
