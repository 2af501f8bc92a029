package dev.seedlog.log.file;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.LateInit;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a checkpoint or similar metadata file atomically, even if the power fails: it writes a temporary file,
 * flushes it, renames it, and flushes the directory. The old content is valid before the rename, and the new content
 * after it.
 */
public final class FileReplacement {

    /** The steps, in order. Either flushing step can also end in FAILED or ABANDONED. */
    enum State {
        /** Waiting in the queue, or writing and flushing the temporary file. */
        FLUSHING_FILE,
        /** The file has been renamed into place, and the directory is being flushed. */
        FLUSHING_DIRECTORY,
        /** The new content is durable. */
        DONE,
        /** A step failed. The file may contain either the old or the new content. */
        FAILED,
        /** The directory was renamed or is about to be renamed. The replacement ends without a callback. */
        ABANDONED
    }

    private final Disk disk;
    private final String directory;
    private final String path;
    private final DiskDone done;
    @LateInit
    private DiskFile file;
    private State state = State.FLUSHING_FILE;

    private FileReplacement(Disk disk, String directory, String path, DiskDone done) {
        this.disk = disk;
        this.directory = directory;
        this.path = path;
        this.done = done;
    }

    /**
     * Starts a replacement. {@code done} is called asynchronously.
     *
     * @throws DiskException if the first write fails; then {@code done} is not called
     */
    public static FileReplacement start(Disk disk, String directory, String name, byte[] content, DiskDone done) {
        return start(DiskQueue.unlimited(disk), directory, name, content, done);
    }

    /** Starts a replacement as soon as the queue has capacity for the flush. */
    public static FileReplacement start(DiskQueue queue, String directory, String name, byte[] content, DiskDone done) {
        FileReplacement replacement = new FileReplacement(queue.disk(), directory, directory + "/" + name, done);
        queue.submit(() -> replacement.write(queue, content), failure -> replacement.end(State.FAILED, failure));
        return replacement;
    }

    /**
     * Starts a replacement that never blocks the event loop. The directory must not be renamed, because {@link
     * #abandon} cannot stop a step that is in progress.
     */
    public static FileReplacement inBackground(Disk disk, String directory, String name, byte[] content,
            DiskDone done) {
        FileReplacement replacement = new FileReplacement(disk, directory, directory + "/" + name, done);
        String temporary = replacement.path + LogFileNames.TEMPORARY;
        disk.writeInBackground(temporary, content, replacement.then(() -> disk.renameInBackground(temporary,
                replacement.path, replacement.then(replacement::flushDirectory))));
        return replacement;
    }

    private void write(DiskQueue queue, byte[] content) {
        if (state != State.ABANDONED) {
            file = SmallFiles.writeTemporary(disk, path, content);
            queue.flush(file, (generation, end, failure) -> onFileFlushed(failure));
        }
    }

    /**
     * Cancels the replacement because the directory is about to be renamed. A new directory could reuse the old name,
     * and the replacement would then modify the wrong file.
     */
    public void abandon() {
        if (state == State.FLUSHING_FILE || state == State.FLUSHING_DIRECTORY) {
            state = State.ABANDONED;
        }
    }

    private void onFileFlushed(@Nullable DiskException failure) {
        file.close();
        then(() -> {
            disk.rename(path + LogFileNames.TEMPORARY, path);
            flushDirectory();
        }).onDone(failure);
    }

    /** Returns a callback that runs the next step, unless the replacement has failed or was abandoned. */
    private DiskDone then(Runnable step) {
        return failure -> {
            if (state == State.ABANDONED) {
                return;
            }
            Invariant.check(state == State.FLUSHING_FILE, "log-replacement-state", "a file flush completed twice");
            if (failure != null) {
                end(State.FAILED, failure);
                return;
            }
            try {
                step.run();
            } catch (DiskException e) {
                end(State.FAILED, e);
            }
        };
    }

    private void flushDirectory() {
        state = State.FLUSHING_DIRECTORY;
        disk.flushDirectory(directory, this::onDirectoryFlushed);
    }

    private void onDirectoryFlushed(@Nullable DiskException failure) {
        if (state == State.ABANDONED) {
            return;
        }
        Invariant.check(state == State.FLUSHING_DIRECTORY, "log-replacement-state", "a directory flush completed"
                + " twice");
        end(failure == null ? State.DONE : State.FAILED, failure);
    }

    /** Whether the replacement has ended. */
    public boolean isComplete() {
        return state != State.FLUSHING_FILE && state != State.FLUSHING_DIRECTORY;
    }

    private void end(State last, @Nullable DiskException failure) {
        state = last;
        done.onDone(failure);
    }
}
