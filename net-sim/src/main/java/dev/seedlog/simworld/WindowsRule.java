package dev.seedlog.simworld;

import dev.seedlog.env.DiskException;
import dev.seedlog.env.WindowsHandles;
import dev.seedlog.simworld.disk.Inode;
import dev.seedlog.simworld.disk.SimDirectory;
import dev.seedlog.simworld.disk.SimDisk;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Simulates Windows' restrictions on the files that one process has open: an open file cannot be renamed, replaced or
 * deleted, and no directory above it can be renamed. A file is open until its last region and flush have ended. This is
 * the strictest variant of the rule, because Windows allows some of these operations on some file systems.
 *
 * <p>The simulated disk works around the rule with {@link WindowsHandles}, as the real disk does. The rule tracks
 * inodes instead of paths, so it detects a handle that was missed or reopened on the wrong file.
 */
final class WindowsRule {

    private final SimDisk disk;
    private final WindowsHandles handles = new WindowsHandles();
    /** The file of each handle that is currently open. */
    private final List<Inode> open = new ArrayList<>();

    WindowsRule(SimDisk disk) {
        this.disk = disk;
    }

    WindowsHandles handles() {
        return handles;
    }

    /** Records a new handle, and returns the action that closes it. */
    Runnable open(String absolutePath, Inode file) {
        open.add(file);
        WindowsHandles.Registration registration = handles.register(absolutePath, new SimHandle(file));
        return () -> {
            registration.cancel();
            open.remove(file);
        };
    }

    /** Rejects an operation on an open file, or on a directory that contains an open file. */
    void requireClosed(String path) {
        if (isInUse(disk.find(path))) {
            throw new DiskException(DiskException.Kind.ACCESS_DENIED, path, "a file is still open", null);
        }
    }

    private boolean isInUse(@Nullable Inode inode) {
        return inode instanceof SimDirectory directory ? directory.entries().values().stream().anyMatch(this::isInUse)
                : open.contains(inode);
    }

    /** A handle that verifies where it is reopened. */
    private final class SimHandle implements WindowsHandles.Handle {

        private final Inode file;
        private boolean isPreserved;
        /** Whether an injected fault has removed the file's name. */
        private boolean isLost;

        SimHandle(Inode file) {
            this.file = file;
        }

        @Override
        public void suspend(String path, boolean isRemoved) {
            isPreserved = isRemoved;
            isLost = !file.equals(disk.find(path));
            open.remove(file);
        }

        @Override
        public void resume(@Nullable String path) {
            if (path == null ? !isPreserved : !isLost && !file.equals(disk.find(path))) {
                throw new IllegalStateException("a handle was reopened on the wrong file: " + path);
            }
            open.add(file);
        }
    }
}
