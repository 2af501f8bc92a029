package dev.seedlog.simjvm.hook;

import dev.seedlog.simjvm.hook.Hook.At;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives each simulated process a private temporary directory, and rejects changes to files outside it.
 *
 * <p>Libraries read {@code java.io.tmpdir} only once per JVM, so the value cannot differ between processes. The agent
 * instead marks the value by appending two extra separators. When a simulated process creates a {@code File} or
 * {@code Path} from a marked path such as {@code /tmp///state}, the path is redirected to the process's private
 * directory. The same path still means {@code /tmp/state} to threads outside the simulation and to static initializers,
 * which may unpack native code.
 */
public final class FileHooks {

    private static final String PROPERTY = "java.io.tmpdir";
    private static final String MARK = File.separator.repeat(2);
    private static final String FILE = "java/io/File.";
    private static final String FILES = "java/nio/file/Files.";
    private static final String ROCKS = "org/rocksdb/RocksDB.";
    private static final String WITH_OPTIONS =
            "(Ljava/nio/file/Path;Ljava/util/Set;[Ljava/nio/file/attribute/FileAttribute;)Ljava/nio/channels/";
    /** The flag {@code O_RDWR} of RandomAccessFile. */
    private static final int READ_WRITE = 2;

    private static volatile String marked = "";

    private FileHooks() {
    }

    private static HookedFiles files() {
        return ScheduledThread.require().process().files();
    }

    // ---- names ----

    /** Marks the property, unless it is marked, and returns its value. */
    public static String markTemporaryDirectory() {
        String name = System.getProperty(PROPERTY);
        marked = name.endsWith(MARK) ? name : name.concat(MARK);
        System.setProperty(PROPERTY, marked);
        return marked;
    }

    @Hook(at = At.ARGUMENT, of = {FILE + "<init>(Ljava/lang/String;)V",
        FILE + "<init>(Ljava/lang/String;Ljava/lang/String;)V", "java/nio/file/Path.of"})
    public static @Nullable String translate(@Nullable String name) {
        return ScheduledThread.isScheduled() && name != null && isMarked(name)
                ? new File(files().directory().toFile(), name.substring(marked.length())).getPath() : name;
    }

    /** On Windows, libraries such as H2 replace the separators with slashes. */
    private static boolean isMarked(String name) {
        return name.replace('/', File.separatorChar).startsWith(marked.replace('/', File.separatorChar));
    }

    @Hook(at = At.RESULT, of = "java/io/File$TempDirectory.location")
    public static File temporaryFile(File shared) {
        return ScheduledThread.isScheduled() ? files().directory().toFile() : shared;
    }

    @Hook(at = At.READ, of = "java/nio/file/TempFileHelper.tmpdir")
    public static Path temporaryPath(Path shared) {
        return ScheduledThread.isScheduled() ? files().directory() : shared;
    }

    /** Each file system has its own order. */
    @Hook(at = At.RESULT, of = {FILE + "list", FILE + "listFiles"})
    public static Object @Nullable [] sortArray(Object @Nullable [] entries) {
        if (ScheduledThread.isScheduled() && entries != null) {
            Arrays.sort(entries);
        }
        return entries;
    }

    @Hook(at = At.RESULT, of = FILES + "newDirectoryStream")
    public static DirectoryStream<Path> sortStream(DirectoryStream<Path> entries) {
        return ScheduledThread.isScheduled() ? files().sorted(entries) : entries;
    }

    // ---- changes ----

    @Hook(at = At.ENTRY, of = {FILE + "createNewFile", FILE + "setLastModified", FILE + "setReadOnly",
        FILE + "setReadable", FILE + "setWritable", FILE + "setExecutable", FILES + "newOutputStream",
        FILES + "setAttribute", FILES + "setLastModifiedTime", FILES + "setOwner", FILES + "setPosixFilePermissions"})
    public static void onWrite(Object file) {
        requireOwn("writes to ", file);
    }

    @Hook(at = At.ENTRY, of = {FILE + "mkdir", FILES + "createDirectory"})
    public static void onCreateDirectory(Object file) {
        if (ScheduledThread.isScheduled() && !Files.exists(pathOf(file))) {
            onWrite(file);
        }
    }

    @Hook(at = At.RESULT, of = "java/io/File$TempDirectory.generateFile")
    public static File onCreateTemporary(File file) {
        onWrite(file);
        return file;
    }

    @Hook(at = At.ENTRY, of = {FILE + "renameTo", FILES + "move", FILES + "createLink"})
    public static void onWriteBoth(Object file, Object other) {
        onWrite(file);
        onWrite(other);
    }

    /** Applications clean up files that they never wrote in a simulation. */
    @Hook(at = At.ENTRY, of = {FILE + "delete", FILES + "delete", FILES + "deleteIfExists"})
    public static void onDelete(Object file) {
        if (ScheduledThread.isScheduled() && Files.exists(pathOf(file), LinkOption.NOFOLLOW_LINKS)) {
            requireOwn("deletes ", file);
        }
    }

    @Hook(at = At.BODY, of = FILE + "deleteOnExit", when = "isScheduled")
    public static void deleteOnExit(File file) {
        requireOwn("deletes ", file);
        files().deleteOnExit(file);
    }

    @Hook(at = At.ENTRY, of = FILES + "copy")
    public static void onCopy(Object source, Object target) {
        if (target instanceof Path) {
            onWrite(target);
        }
    }

    @Hook(at = At.ENTRY, of = "java/io/FileOutputStream.open")
    public static void onOpenStream(FileOutputStream stream, String file) throws IOException {
        onWrite(file);
        if (mustBeClosed(file)) {
            files().closeAtEnd(stream.getFD());
        }
    }

    @Hook(at = At.ENTRY, of = "java/io/FileInputStream.open")
    public static void onOpenInput(FileInputStream stream, String file) throws IOException {
        if (mustBeClosed(file)) {
            files().closeAtEnd(stream.getFD());
        }
    }

    /** Windows cannot delete a file that a crashed process has left open, so the next run would see the file. */
    private static boolean mustBeClosed(String file) {
        try {
            return File.separatorChar == '\\' && ScheduledThread.isScheduled() && files().contains(pathOf(file));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    @Hook(at = At.ENTRY, of = "java/io/RandomAccessFile.open")
    public static void onOpenRandomAccess(RandomAccessFile opened, String file, int mode) throws IOException {
        if ((mode & READ_WRITE) != 0) {
            onWrite(file);
        }
        if (mustBeClosed(file)) {
            files().closeAtEnd(opened.getFD());
        }
    }

    @Hook(at = At.ENTRY, of = {FILES + "newByteChannel" + WITH_OPTIONS + "SeekableByteChannel;",
        "java/nio/channels/FileChannel.open" + WITH_OPTIONS + "FileChannel;"})
    public static void onOpenChannel(Path file, Set<? extends OpenOption> options) {
        if (options.contains(StandardOpenOption.WRITE) || options.contains(StandardOpenOption.APPEND)
                || options.contains(StandardOpenOption.DELETE_ON_CLOSE)) {
            onWrite(file);
        }
    }

    private static void requireOwn(String verb, Object file) {
        if (ScheduledThread.isScheduled() && !files().contains(pathOf(file))) {
            throw ScheduledThread.require().process().reject(verb + file,
                    "start the path with the value of the property " + PROPERTY
                            + ", and create the File or Path inside the process");
        }
    }

    private static Path pathOf(Object file) {
        return file instanceof Path path ? path : Path.of(file.toString());
    }

    // ---- handles that an operating system would release ----

    @Hook(at = At.EXIT, of = "java/nio/channels/FileLock.<init>")
    public static void onLock(FileLock lock) {
        if (ScheduledThread.isScheduled()) {
            files().onLock(lock);
        }
    }

    /** RocksDB writes from native code, which no hook of the JDK sees. */
    @Hook(at = At.ARGUMENT, of = {ROCKS + "open", ROCKS + "destroyDB", "org/rocksdb/TtlDB.open",
        "org/rocksdb/TransactionDB.open", "org/rocksdb/OptimisticTransactionDB.open"})
    public static @Nullable String onNativeWrite(String name) {
        onWrite(name);
        return translate(name);
    }

    @Hook(at = At.ARGUMENT, of = {ROCKS + "openReadOnly", ROCKS + "listColumnFamilies"})
    public static @Nullable String onNativeRead(String name) {
        return translate(name);
    }

    @Hook(at = At.EXIT, of = ROCKS + "<init>")
    public static void onRocksDbOpened(AutoCloseable database) {
        if (ScheduledThread.isScheduled()) {
            files().onRocksDbOpened(database);
        }
    }

    /** A test may query the RocksDB store of a crashed process. Its native memory is freed, so the JVM would crash. */
    @Hook(at = At.ENTRY, of = {ROCKS + "get", ROCKS + "newIterator", ROCKS + "getLongProperty", ROCKS + "put",
        ROCKS + "delete", ROCKS + "write", ROCKS + "flush"})
    public static void onRocksDbUsed(Object database) {
        if (ScheduledThread.isScheduled() && files().isReleased(database)) {
            throw ScheduledThread.require().process().reject("uses the RocksDB of a process that has ended",
                    "use the instance that the process opens after its restart");
        }
    }
}
