package dev.seedlog.log.file;

import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint or similar metadata file that is repeatedly and atomically rewritten with the current state. Only one
 * write runs at a time. Requests that arrive during a write are coalesced into the next write, which captures the state
 * when it starts.
 */
public final class CheckpointFile {

    private final Function<DiskDone, FileReplacement> writer;
    private List<DiskDone> waiting = new ArrayList<>(0);
    private List<DiskDone> served = new ArrayList<>(0);
    private boolean writing;
    private @Nullable FileReplacement replacement;

    /**
     * Creates a checkpoint file whose writes are subject to the queue's concurrency limit. {@code content} is called at
     * the start of each write to supply the bytes.
     */
    public CheckpointFile(DiskQueue queue, String directory, String name, Supplier<byte[]> content) {
        this(done -> FileReplacement.start(queue, directory, name, content.get(), done));
    }

    private CheckpointFile(Function<DiskDone, FileReplacement> writer) {
        this.writer = writer;
    }

    /** Creates a checkpoint file that is written with {@link FileReplacement#inBackground}. */
    public static CheckpointFile inBackground(Disk disk, String directory, String name, Supplier<byte[]> content) {
        return new CheckpointFile(done -> FileReplacement.inBackground(disk, directory, name, content.get(), done));
    }

    /**
     * Durably writes the current state or a newer state.
     *
     * @throws DiskException if the write fails immediately, in which case {@code done} is not called
     */
    public void write(DiskDone done) {
        waiting.add(done);
        if (!writing) {
            try {
                begin();
            } catch (DiskException e) {
                waiting.remove(done);
                throw e;
            }
        }
    }

    private void begin() {
        replacement = writer.apply(this::onReplaced);
        writing = true;
        List<DiskDone> taken = waiting;
        waiting = served;
        served = taken;
    }

    /** Cancels all writes without running their callbacks, before the directory is renamed or deleted. */
    public void abandon() {
        if (replacement != null) {
            replacement.abandon();
        }
        waiting.clear();
        served.clear();
    }

    private void onReplaced(@Nullable DiskException failure) {
        writing = false;
        List<DiskDone> finished = List.copyOf(served);
        served.clear();
        finished.forEach(done -> done.onDone(failure));
        if (!waiting.isEmpty() && !writing) {
            try {
                begin();
            } catch (DiskException e) {
                List<DiskDone> failed = List.copyOf(waiting);
                waiting.clear();
                failed.forEach(done -> done.onDone(e));
            }
        }
    }
}
