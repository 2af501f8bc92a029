package dev.seedlog.env;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets a {@link Disk} rename and delete open files on Windows.
 *
 * <p>Windows rejects renaming a directory that contains an open file, and replacing an open file. On some file systems,
 * a deleted file also keeps its name until it is closed. A log cannot simply close its files first, because a fetch
 * response or a flush may still hold them. This class therefore tracks a node's open handles by path, closes the
 * affected handles before an operation, and reopens them afterwards. For example, when {@code orders-0} is deleted
 * during a fetch, the rest of the response is sent from the renamed directory.
 *
 * <p>The real and the simulated disk both use this class. Paths must be absolute and normalized, with {@code /} as the
 * separator. The class is not thread-safe.
 */
public final class WindowsHandles {

    private final NavigableMap<String, List<Registration>> byPath = new TreeMap<>();

    /** An operating system handle that can be closed temporarily. */
    public interface Handle {

        /**
         * Closes the handle, and blocks its users until {@link #resume}. If this throws, the handle is still open.
         *
         * @param isRemoved whether the file is about to be deleted or replaced, so that its content must be preserved
         */
        void suspend(String path, boolean isRemoved);

        /**
         * Reopens the handle. A failure is reported to the handle's next user, and is not thrown.
         *
         * @param path the file's current path, or null to use the preserved content of a removed file
         */
        void resume(@Nullable String path);
    }

    /** A tracked handle. */
    public final class Registration {

        private final Handle handle;
        /** The file's current path, or null once the file is removed or the handle is closed. */
        private @Nullable String path;

        private Registration(Handle handle) {
            this.handle = handle;
        }

        /** Stops tracking the handle. */
        public void cancel() {
            moveTo(null);
        }

        private void moveTo(@Nullable String newPath) {
            if (path != null) {
                List<Registration> registrations = requireNonNull(byPath.get(path));
                registrations.remove(this);
                if (registrations.isEmpty()) {
                    byPath.remove(path);
                }
            }
            path = newPath;
            if (newPath != null) {
                byPath.computeIfAbsent(newPath, key -> new ArrayList<>(1)).add(this);
            }
        }
    }

    /** A handle with its path after an operation, or null if the operation removes the file. */
    private record Change(Registration registration, @Nullable String newPath) {
    }

    /** Starts tracking a handle that was just opened. */
    public Registration register(String path, Handle handle) {
        Registration registration = new Registration(handle);
        registration.moveTo(path);
        return registration;
    }

    /** Runs an operation that renames a file or directory, while the affected handles are closed. */
    public void rename(String from, String to, Runnable operation) {
        List<Change> changes = new ArrayList<>();
        if (!from.equals(to)) {
            addChanges(to, null, changes);
        }
        addChanges(from, to, changes);
        // '0' is the character after '/', so this range contains exactly the paths below the directory.
        for (String path : byPath.subMap(from + '/', from + '0').keySet()) {
            addChanges(path, to + path.substring(from.length()), changes);
        }
        apply(changes, operation);
    }

    /** Runs an operation that deletes a file or an empty directory, while the affected handles are closed. */
    public void delete(String path, Runnable operation) {
        List<Change> changes = new ArrayList<>();
        addChanges(path, null, changes);
        apply(changes, operation);
    }

    private void addChanges(String path, @Nullable String newPath, List<Change> changes) {
        byPath.getOrDefault(path, List.of()).forEach(registration -> changes.add(new Change(registration, newPath)));
    }

    private static void apply(List<Change> changes, Runnable operation) {
        List<Registration> suspended = new ArrayList<>();
        try {
            for (Change change : changes) {
                Registration registration = change.registration();
                registration.handle.suspend(requireNonNull(registration.path), change.newPath() == null);
                suspended.add(registration);
            }
            operation.run();
            changes.forEach(change -> change.registration().moveTo(change.newPath()));
        } finally {
            suspended.forEach(registration -> registration.handle.resume(registration.path));
        }
    }
}
