package dev.seedlog.real.disk;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Publishes the file that an event loop thread is operating on, so that another thread can tell where it is stuck. */
public final class FileInUse {
    private static final ThreadLocal<FileInUse> OF_THREAD = ThreadLocal.withInitial(FileInUse::new);

    private final AtomicReference<@Nullable String> path = new AtomicReference<>();
    private final AtomicLong operations = new AtomicLong();

    /** Makes this instance track the calling thread. */
    public void attach() {
        OF_THREAD.set(this);
    }

    /** The file or directory of the operation in progress, or null. Thread-safe. */
    public @Nullable String path() {
        return path.get();
    }

    /** The number of operations started so far. Thread-safe. */
    public long operations() {
        return operations.get();
    }

    /** Called before a system call that may block. The caller must call {@link #end} afterwards. */
    static void begin(String file) {
        FileInUse own = OF_THREAD.get();
        own.operations.lazySet(own.operations.getPlain() + 1);
        own.path.lazySet(file);
    }

    static void end() {
        OF_THREAD.get().path.lazySet(null);
    }
}
