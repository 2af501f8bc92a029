package dev.seedlog.real.store;

import dev.seedlog.env.DiskException;
import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.ObjectKeys;
import dev.seedlog.env.store.ObjectStore;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.real.disk.DiskErrors;
import dev.seedlog.real.disk.FileAccess;
import dev.seedlog.real.disk.Platform;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntFunction;

/**
 * An object store backed by a directory, which several processes may share. Each object is a file whose path is the
 * object key. An object's version is the SHA-256 of its content.
 *
 * <p>A writer flushes a temporary file, and renames it while holding the object's lock. Readers need no lock.
 */
final class DirectoryStore implements BlockingStore {
    /** The suffix of the temporary file of a put. Only the owner of the object's lock may touch that file. */
    private static final String PUT = "put";
    private static final String UPLOAD = "upload-";

    private final Path root;
    private final StoreFiles files;

    DirectoryStore(Path root, FileAccess access) {
        this.root = root.normalize();
        this.files = new StoreFiles(this.root, access);
    }

    @Override
    public String put(String key, ByteBuffer content, PutCondition condition) {
        write(root.resolve(key), content.duplicate(), condition);
        return versionOf(content);
    }

    private void write(Path object, ByteBuffer content, PutCondition condition) {
        Path temporary = StoreFiles.companion(object, PUT);
        attempt("writing", () -> files.withLock(object, () -> {
            if (!holds(condition, object)) {
                throw StoreException.conditionFailed();
            }
            try (FileChannel channel = files.create(temporary)) {
                appendTo(channel.truncate(0), temporary, content);
                channel.force(true);
                publish(temporary, object);
            } finally {
                Files.deleteIfExists(temporary);
            }
        }));
    }

    private static boolean holds(PutCondition condition, Path object) throws IOException {
        try {
            return switch (condition.kind()) {
                case NONE -> true;
                // Unlike Files.exists, this does not take an I/O error for a missing file.
                case IF_ABSENT -> Files.size(object) < 0;
                case IF_VERSION -> versionOf(ByteBuffer.wrap(Files.readAllBytes(object))).equals(condition.version());
            };
        } catch (NoSuchFileException e) {
            return condition.kind() == PutCondition.Kind.IF_ABSENT;
        }
    }

    private static void appendTo(FileChannel channel, Path file, ByteBuffer content) {
        try {
            channel.position(channel.size());
            for (int at = content.position(); at < content.limit();) {
                at += channel.write(content.slice(at, Math.min(MAX_IO_BYTES, content.limit() - at)));
            }
        } catch (IOException e) {
            throw failureOf(DiskErrors.ofWrite(file.toString(), content.remaining(), e));
        }
    }

    private void publish(Path temporary, Path object) throws IOException {
        Platform.rename(temporary, object);
        files.flushFolders(object);
    }

    private static String versionOf(ByteBuffer content) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(content);
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM must support SHA-256", e);
        }
    }

    @Override
    public Range get(String key, long position, int maxBytes, IntFunction<byte[]> allocator) {
        Path object = root.resolve(key);
        files.checkRoot();
        if (Files.isDirectory(object)) {
            throw StoreException.noObject();
        }
        try (FileChannel channel = FileChannel.open(object, StandardOpenOption.READ)) {
            if (StoreFiles.isLocked(object)) {
                // The writer may not have flushed the rename yet, and the reader will rely on what it has read.
                files.flushFolders(object);
            }
            long sizeBytes = channel.size();
            int length = (int) Math.max(0, Math.min(maxBytes, sizeBytes - position));
            byte[] bytes = allocator.apply(length);
            for (int at = 0; at < length;) {
                int read = channel.read(ByteBuffer.wrap(bytes, at, Math.min(MAX_IO_BYTES, length - at)),
                        position + at);
                if (read < 0) {
                    throw new EOFException("the file was truncated");
                }
                at += read;
            }
            return new Range(bytes, length, length == sizeBytes ? versionOf(ByteBuffer.wrap(bytes, 0, length)) : "");
        } catch (NoSuchFileException e) {
            files.checkRoot();
            throw StoreException.noObject();
        } catch (IOException e) {
            throw failureOf(DiskErrors.of(object.toString(), "reading", e));
        }
    }

    @Override
    public List<ListedObject> list(String prefix, String afterKey) {
        List<ListedObject> page = new ArrayList<>();
        attempt("listing", () -> addObjects(prefix, afterKey, page));
        files.checkRoot();
        return page;
    }

    private void addObjects(String folder, String afterKey, List<ListedObject> page) throws IOException {
        for (Map.Entry<String, Long> entry : entriesOf(folder).entrySet()) {
            String key = entry.getKey();
            if (page.size() == ObjectStore.MAX_PAGE_OBJECTS) {
                return;
            }
            boolean isAfter = key.compareTo(afterKey) > 0;
            if (key.endsWith("/") && (isAfter || afterKey.startsWith(key))) {
                addObjects(key, afterKey, page);
            } else if (isAfter && ObjectKeys.isValid(key)) {
                page.add(new ListedObject(key, entry.getValue()));
            }
        }
    }

    /** The sizes of a folder's entries by their paths from the root. Those of folders end with a slash. */
    private SortedMap<String, Long> entriesOf(String folder) throws IOException {
        SortedMap<String, Long> entries = new TreeMap<>();
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(root.resolve(folder))) {
            for (Path path : paths) {
                addEntry(folder + path.getFileName(), path, entries);
            }
        } catch (NoSuchFileException e) {
            entries.clear();
        }
        return entries;
    }

    private static void addEntry(String key, Path path, Map<String, Long> entries) throws IOException {
        try {
            BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
            if (!attributes.isDirectory()) {
                entries.put(key, attributes.size());
            } else if (ObjectKeys.isValid(key)) {
                // This leaves out lost+found, which only root may read.
                entries.put(key + "/", 0L);
            }
        } catch (NoSuchFileException e) {
            // The entry was deleted during the listing.
        }
    }

    @Override
    public void delete(String key) {
        Path object = root.resolve(key);
        if (Files.notExists(object) || Files.isDirectory(object)) {
            files.checkRoot();
            return;
        }
        attempt("deleting", () -> files.withLock(object, () -> {
            Files.deleteIfExists(object);
            files.flushFolders(object);
        }));
    }

    @Override
    public Upload upload(String key) {
        return new FileUpload(root.resolve(key));
    }

    @Override
    public void abortUploads(String prefix) {
        attempt("aborting uploads", () -> removeLeftovers(prefix.substring(0, prefix.lastIndexOf('/') + 1), prefix));
        files.checkRoot();
    }

    /** Removes the files of uploads, and those that killed writers have left. Running puts are not disturbed. */
    private void removeLeftovers(String folder, String prefix) throws IOException {
        for (String path : entriesOf(folder).keySet()) {
            int mark = path.indexOf(StoreFiles.MARK);
            String key = mark < 0 ? path : path.substring(0, mark);
            if (!key.startsWith(prefix)) {
                continue;
            }
            if (path.endsWith("/")) {
                removeLeftovers(path, prefix);
            } else if (mark >= 0 && path.startsWith(UPLOAD, mark + 1)) {
                remove(root.resolve(path));
            } else if (mark >= 0 && ObjectKeys.isValid(key)) {
                Path object = root.resolve(key);
                files.withLock(object, () -> Files.deleteIfExists(StoreFiles.companion(object, PUT)));
            }
        }
    }

    private void remove(Path file) throws IOException {
        Files.deleteIfExists(file);
        files.removeEmptyFolders(file);
    }

    private void attempt(String tried, StoreFiles.Action action) {
        try {
            action.run();
        } catch (IOException e) {
            throw failureOf(DiskErrors.of(root.toString(), tried, e));
        }
    }

    private static StoreException failureOf(DiskException failure) {
        StoreError.Kind kind = switch (failure.kind()) {
            case NO_SPACE, ACCESS_DENIED, ALREADY_EXISTS -> StoreError.Kind.REJECTED;
            default -> StoreError.Kind.UNAVAILABLE;
        };
        return new StoreException(kind, String.valueOf(failure.getMessage()));
    }

    /** An upload into a temporary file. Any process can abort the upload by deleting that file. */
    private final class FileUpload implements Upload {
        private final Path object;
        private final Path temporary;
        private boolean hasParts;

        private FileUpload(Path object) {
            this.object = object;
            this.temporary = StoreFiles.companion(object, UPLOAD + UUID.randomUUID());
        }

        @Override
        public void append(ByteBuffer part) {
            unlessAborted(() -> {
                try (FileChannel channel = hasParts ? FileChannel.open(temporary, StandardOpenOption.WRITE)
                        : files.create(temporary)) {
                    hasParts = true;
                    appendTo(channel, temporary, part);
                    // Flushing an entire segment in one call could exceed the timeout of the last request.
                    channel.force(true);
                }
            });
        }

        @Override
        public void complete(ByteBuffer lastPart) {
            if (hasParts) {
                append(lastPart);
                unlessAborted(() -> files.withLock(object, () -> publish(temporary, object)));
            } else {
                write(object, lastPart, PutCondition.NONE);
            }
        }

        private void unlessAborted(StoreFiles.Action action) {
            attempt("writing", () -> {
                try {
                    action.run();
                } catch (NoSuchFileException e) {
                    files.checkRoot();
                    throw StoreException.aborted();
                }
            });
        }

        @Override
        public void abort() {
            attempt("aborting an upload", () -> remove(temporary));
        }
    }
}
