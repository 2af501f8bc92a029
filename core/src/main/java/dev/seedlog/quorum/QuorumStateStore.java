package dev.seedlog.quorum;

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
 * Writes the file {@code quorum-state}. One write is in flight at a time; only the latest pending one follows. A second
 * line has the checksum of the first one. Kafka reads only the first line, and writes no other.
 */
final class QuorumStateStore {

    private record Content(long generation, byte[] bytes) {
    }

    private final Disk disk;
    private final String directory;
    private final LongConsumer onPersisted;
    private final Consumer<DiskException> onFailure;
    private @Nullable Content writing;
    private @Nullable Content waiting;

    /**
     * @param onPersisted called with each generation that is durable, in a later turn
     */
    QuorumStateStore(Disk disk, String directory, LongConsumer onPersisted, Consumer<DiskException> onFailure) {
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
    static QuorumState read(Disk disk, String directory) {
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

    /** The content of the file for a state. */
    static byte[] withChecksum(byte[] bytes) {
        String state = new String(bytes, StandardCharsets.UTF_8);
        return (state + "\n" + checksumLine(state)).getBytes(StandardCharsets.UTF_8);
    }

    void write(long generation, byte[] bytes) {
        waiting = new Content(generation, withChecksum(bytes));
        if (writing == null) {
            writeNext();
        }
    }

    boolean isWriting() {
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

    /** Whether the file exists without a checksum. Kafka writes it at each start. */
    static boolean isOfKafka(Disk disk, String directory) {
        try {
            byte[] bytes =
                    SmallFiles.read(disk, directory + "/" + QuorumStateFile.NAME, QuorumStateFile.MAX_SIZE_BYTES);
            String text = bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
            return text.endsWith("}") && !text.contains("\n");
        } catch (DiskException | CorruptFileException e) {
            // The quorum reports that when it reads its state.
            return false;
        }
    }
}
