package dev.seedlog.simworld.disk;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskException.Kind;
import dev.seedlog.env.RandomSource;
import dev.seedlog.simworld.engine.Hits;
import dev.seedlog.simworld.engine.HostEvent;
import dev.seedlog.simworld.engine.RandomValues;
import dev.seedlog.simworld.engine.SimContext;
import dev.seedlog.simworld.engine.SimOptions;
import dev.seedlog.simworld.engine.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A host's simulated disk. Models which data survives a process crash or a power failure.
 *
 * <p><b>In normal operation</b>, programs see the page cache: reads and writes are immediate and exact.
 *
 * <p><b>After a process is killed</b>, the page cache survives. A random prefix of the operations from each shard's
 * current event loop iteration takes effect, and the last write may be partial. Pending flushes have no effect.
 *
 * <p><b>After a power failure</b>, the same rules apply to operations in progress, and unflushed data may also be lost:
 * <ul>
 *   <li>Data survives if a flush requested after the write has succeeded.
 *   <li>Any other written 512-byte sector is kept, dropped (reverted to its flushed content or to zeros) or torn (only
 *       partly updated). For each file, the simulator keeps all such sectors, drops them all, keeps a prefix, or
 *       decides for each sector independently.
 *   <li>A file that has grown ends up between its flushed size and its latest size.
 *   <li>A truncation may be undone until both the file and its directory have been flushed, so truncated data may
 *       reappear.
 *   <li>Creating, renaming or deleting a file may be undone until the directory has been flushed. Renames are atomic.
 *       The simulator either keeps a prefix of these operations, like a journaling file system, or decides for each
 *       operation independently. Flushing a file does not flush its directory entry.
 * </ul>
 *
 * <p><b>A failed flush</b> makes nothing durable. Until the next boot, later flushes of the same file report success
 * but make nothing durable either, because operating systems mark pages as clean even if writeback failed. Use
 * {@link DiskFaults} to inject flush failures and other I/O faults. A write to a full disk writes as much as fits and
 * then fails.
 */
public final class SimDisk {

    /** The effect that {@link HostEvent.FileChanged} reports when a backup replaces a directory. */
    public static final String RESTORED = "is restored from a backup";

    /** The longest delay of a slow disk. A longer one is a blocked disk. */
    private static final long LONGEST_DELAY_NANOS = 10_000_000_000L;

    private final SimContext context;
    private final String host;
    private final int machineIndex;
    private final RandomSource random;
    private final SimDirectory root = new SimDirectory();
    private final DiskFaults faults;
    private final DiskLosses losses = new DiskLosses();
    private final SimDescriptors descriptors = new SimDescriptors();
    private final SimDevices devices;
    private final SimPageCache pageCache = new SimPageCache();
    private final List<Runnable> stuck = new ArrayList<>();
    private final List<SimFile> cut = new ArrayList<>();
    private final SimVolumes volumes = new SimVolumes(this);
    private long capacityBytes;
    private long usedBytes;
    private long foreignBytes;
    private BiConsumer<String, BufferSlice> appendObserver = (path, bytes) -> {};
    private long operations;

    /** Creates an empty disk for a host. */
    public SimDisk(SimContext context, String host, int machineIndex) {
        this.context = context;
        this.host = host;
        this.machineIndex = machineIndex;
        this.random = context.stream("disk/" + host);
        this.faults = new DiskFaults(random.fork("faults"), context.hits(),
                effect -> context.observer().onEvent(host, new HostEvent.DiskFault(effect)));
        this.devices = new SimDevices(context.hits());
        this.faults.onUnstuck(this::unstick);
        this.capacityBytes = context.options().disk().capacityBytes();
    }

    public DiskFaults faults() {
        return faults;
    }

    /** Freezes and thaws directories. */
    public SimDevices devices() {
        return devices;
    }

    public SimPageCache pageCache() {
        return pageCache;
    }

    /** Whether the running process may have written or prefetched any part of a file's range. */
    public boolean isAnyPrepared(String path, long position, int length) {
        return pageCache.isAnyPrepared(file(path), position, length);
    }

    /** Bit rot, bad sectors, and lost or misdirected writes. */
    public MediaCorruption media() {
        return new MediaCorruption(this);
    }

    /** The losses in power failures so far. */
    public DiskLosses losses() {
        return losses;
    }

    /** Sets the capacity. Existing data stays. */
    public void setCapacity(long bytes) {
        capacityBytes = bytes;
    }

    public SimVolumes volumes() {
        return volumes;
    }

    public SimDescriptors descriptors() {
        return descriptors;
    }

    /** Lets another program fill the disk until so many bytes are free. Its files stay until {@link #vacate}. */
    public void fillUpTo(long freeBytes) {
        foreignBytes = Math.max(0, capacityBytes - usedBytes - freeBytes);
    }

    /** Deletes the files of the other program. */
    public void vacate() {
        foreignBytes = 0;
    }

    /** Sets the observer that sees each part of a write at the end of a file, with the path, before the write. */
    public void observeAppends(BiConsumer<String, BufferSlice> observer) {
        appendObserver = observer;
    }

    public void appending(String path, BufferSlice bytes) {
        appendObserver.accept(path, bytes);
    }

    /** A program asks for the free space. */
    public long measure(String directory) {
        if (foreignBytes > 0) {
            context.hits().hit(Hits.Kind.DISK_FULL);
        }
        return volumes.freeBytes(directory);
    }

    /** The size of all files. */
    public long usedBytes() {
        return usedBytes;
    }

    /** Creates a directory durably, before the world starts. */
    public void provide(String directory) {
        makeDirectories(directory, new ArrayList<>());
        SimDirectory at = root;
        at.flushNow();
        for (String name : SimPaths.names(directory)) {
            at = (SimDirectory) at.entries().get(name);
            requireNonNull(at).flushNow();
        }
    }

    /** Removes everything, as a new disk does. The processes that use it must have ended. */
    public void wipe() {
        root.entries().keySet().stream().toList()
                .forEach(name -> root.change(new SimDirectory.Operation(++operations), name, null));
        root.flushNow();
        usedBytes = 0;
    }

    /** Removes a directory, as a lost disk does. The processes that use it must have ended. */
    public void loseDirectory(String directory) {
        report(directory, "is lost");
        note(Trace.Kind.DISK_FAULT, -1, 1);
        SimDirectory parent = parent(directory);
        parent.change(new SimDirectory.Operation(++operations), SimPaths.lastName(directory), null);
        parent.flushNow();
        usedBytes = sizeOf(root);
    }

    /**
     * Copies a directory as it is in the page cache, without injected corruption.
     *
     * @return replaces the directory by the copy, durably. The processes that use it must have ended
     */
    public Runnable backUp(String directory) {
        SimDirectory backup = copyOf(directory(directory));
        return () -> {
            report(directory, RESTORED);
            note(Trace.Kind.DISK_FAULT, -1, 2);
            SimDirectory parent = parent(directory);
            parent.change(new SimDirectory.Operation(++operations), SimPaths.lastName(directory), copyOf(backup));
            parent.flushNow();
            usedBytes = sizeOf(root);
        };
    }

    private SimDirectory copyOf(SimDirectory original) {
        SimDirectory copy = new SimDirectory();
        original.entries().forEach((name, inode) -> copy.change(new SimDirectory.Operation(++operations), name,
                inode instanceof SimDirectory below ? copyOf(below) : copyOf((SimFile) inode)));
        copy.flushNow();
        return copy;
    }

    private static SimFile copyOf(SimFile original) {
        SimFile copy = new SimFile();
        byte[] bytes = original.soundBytes();
        copy.write(0, new UnsafeBuffer(bytes), 0, bytes.length);
        copy.setLastModifiedMs(original.lastModifiedMs());
        copy.replaced();
        return copy;
    }

    /** Copies everything in the page cache to a new disk without faults. The processes that use it must have ended. */
    public void replace() {
        note(Trace.Kind.DISK_FAULT, -1, 0);
        context.observer().onEvent(host, new HostEvent.DiskReplaced());
        faults.forget();
        replace(root);
    }

    private static void replace(SimDirectory directory) {
        directory.flushNow();
        directory.entries().values().forEach(inode -> {
            if (inode instanceof SimDirectory below) {
                replace(below);
            } else {
                ((SimFile) inode).replaced();
            }
        });
    }

    /** Replaces the content of a file durably, as {@code cp} or {@code truncate} do. The file may be open. */
    public void overwrite(String path, byte[] content) {
        note(Trace.Kind.DISK_FAULT, -1, content.length);
        report(path, "has " + content.length + " other bytes");
        SimFile file = file(path);
        file.repair();
        usedBytes += content.length - file.size();
        file.truncate(0);
        file.write(0, new UnsafeBuffer(content), 0, content.length);
        file.replaced();
    }

    /** Fails a read of this range, if the disk has read errors or a bad sector there. */
    public void checkReadable(SimFile file, String path, long position, int length) {
        faults.beforeRead(path);
        if (file.hasBadSector(position, length)) {
            context.hits().hit(Hits.Kind.BIT_ROT);
            throw new DiskException(Kind.IO_ERROR, path, "cannot read a sector", null);
        }
    }

    /** A program reads a range of a file. */
    public void reading(SimFile file, String path, long position, int length) {
        pageCache.read(file, path, position, length);
        Hits.Kind corruption = file.corruptionAt(position, length);
        if (corruption != null) {
            context.hits().hit(corruption);
        }
    }

    /** Removes the name of a file, as a power failure may do if it was not flushed. Descriptors stay valid. */
    public void lose(String path) {
        report(path, "is lost");
        usedBytes -= file(path).size();
        SimDirectory parent = parent(path);
        parent.change(new SimDirectory.Operation(nextOperation()), SimPaths.lastName(path), null);
        parent.flushNow();
    }

    /** Removes all bytes of a file. The file must not be open. */
    public void empty(String path) {
        lose(path);
        touch(path);
    }

    /** Creates an empty file durably. */
    public void touch(String path) {
        SimDirectory parent = parent(path);
        parent.change(new SimDirectory.Operation(nextOperation()), SimPaths.lastName(path), new SimFile());
        parent.flushNow();
    }

    /** The content of a file in the page cache. */
    public byte[] content(String path) {
        return content(path, 0);
    }

    /** The content of a file in the page cache, from a position on. */
    public byte[] content(String path, int position) {
        SimFile file = file(path);
        return file.bytes(position, (int) file.size() - position);
    }

    /** The time of the last change of a file, on its host's wall clock. */
    public long lastModifiedMs(String path) {
        return file(path).lastModifiedMs();
    }

    /** The content of a file without injected corruption. */
    public byte[] soundContent(String path) {
        return file(path).soundBytes();
    }

    /** Whether a file is corrupt. */
    public boolean isCorrupt(String path) {
        return isCorruptFrom(path, 0);
    }

    /** Whether a file is corrupt at or after a byte position. */
    public boolean isCorruptFrom(String path, long position) {
        return file(path).isCorruptFrom(position);
    }

    /** The size of a file in the page cache. */
    public long size(String path) {
        return file(path).size();
    }

    /**
     * The first bytes of a file that certainly survive a power failure, for files that only grow. Empty if its name may
     * be lost.
     */
    public byte[] durableContent(String path) {
        return durableContent(path, null);
    }

    /**
     * Like {@link #durableContent(String)}, for a file that was renamed.
     *
     * @param formerName its former name in the same directory, if it may have that again; otherwise null
     */
    public byte[] durableContent(String path, @Nullable String formerName) {
        SimDirectory at = root;
        List<String> names = SimPaths.names(path);
        for (int i = 0; i < names.size(); i++) {
            boolean last = formerName != null && i == names.size() - 1;
            Inode inode =
                    last ? at.durableEntry(names.get(i), requireNonNull(formerName)) : at.durableEntry(names.get(i));
            if (inode instanceof SimDirectory directory) {
                at = directory;
            } else {
                return inode instanceof SimFile file && i == names.size() - 1 ? file.durablePrefix() : new byte[0];
            }
        }
        return new byte[0];
    }

    /**
     * The content of a file that is replaced by renames, if a power failure undoes all that it may; empty if it is
     * gone.
     */
    public byte[] flushedContent(String path) {
        Inode at = root;
        for (String name : SimPaths.names(path)) {
            at = at instanceof SimDirectory directory ? directory.flushedEntry(name) : null;
        }
        return at instanceof SimFile file ? file.durablePrefix() : new byte[0];
    }

    /** Whether a file exists. */
    public boolean isFile(String path) {
        return find(path) instanceof SimFile;
    }

    /** Whether a directory exists. */
    public boolean isDirectory(String path) {
        return find(path) instanceof SimDirectory;
    }

    /** The names in a directory, sorted. */
    public List<String> names(String directory, boolean directoriesToo) {
        List<String> names = new ArrayList<>();
        directory(directory).entries().forEach((name, inode) -> {
            if (directoriesToo || inode instanceof SimFile) {
                names.add(name);
            }
        });
        return names;
    }

    public SimContext context() {
        return context;
    }

    void report(String path, String effect) {
        context.observer().onEvent(host, new HostEvent.FileChanged(path, effect));
    }

    public long nextOperation() {
        return ++operations;
    }

    public long capacityBytes() {
        return capacityBytes;
    }

    /** The bytes that can still be written. */
    public long freeBytes() {
        return Math.max(0, capacityBytes - usedBytes - foreignBytes);
    }

    public void used(long moreBytes) {
        usedBytes += moreBytes;
    }

    void note(Trace.Kind kind, long first, long second) {
        context.trace().note(kind, machineIndex, 0, first, second);
    }

    /** The duration of a flush or prefetch. */
    long delay() {
        SimOptions.DiskOptions options = context.options().disk();
        long delay = RandomValues.between(random, options.minFlushNanos(), options.maxFlushNanos());
        if (faults.slowFactor() > 1) {
            context.hits().hit(Hits.Kind.SLOW_FLUSH);
        }
        int slower = faults.slowFactor() * (RandomValues.chance(random, options.slowFlushPermille()) ? 20 : 1);
        return Math.min(delay * slower, LONGEST_DELAY_NANOS);
    }

    /** Completes an operation after its duration, or when the disk is unblocked. */
    public void later(String path, Runnable end) {
        context.in(delay(), () -> {
            if (faults.isStuck(path)) {
                context.hits().hit(Hits.Kind.STUCK_FLUSH);
                stuck.add(end);
            } else {
                end.run();
            }
        });
    }

    /** The number of bytes that a failed write has written. */
    public int prefixOf(int length) {
        return random.nextInt(length + 1);
    }

    /** A file was truncated. The removed bytes may be back after a power failure until its directory is flushed. */
    public void truncated(SimFile file) {
        if (!cut.contains(file)) {
            cut.add(file);
        }
    }

    /** Whether a truncation in this directory is not durable yet. */
    public boolean hasCutFiles() {
        cut.removeIf(file -> file.cutTail() == null);
        return !cut.isEmpty();
    }

    public void powerCut() {
        List<Long> unflushed = new ArrayList<>();
        root.collectUnflushed(unflushed);
        unflushed.sort(null);
        boolean journaled = random.nextInt(2) == 0;
        int kept = journaled ? random.nextInt(unflushed.size() + 1) : 0;
        long keptUpTo = -1;
        if (journaled) {
            keptUpTo = kept == 0 ? 0 : unflushed.get(kept - 1);
        }
        root.powerCut(random, keptUpTo, losses);
        stuck.clear();
        pageCache.evictAll();
        faults.forget();
        usedBytes = sizeOf(root);
    }

    SimFile file(String path) {
        Inode inode = find(path);
        if (inode instanceof SimFile file) {
            return file;
        }
        throw new DiskException(inode == null ? Kind.NOT_FOUND : Kind.IO_ERROR, path, "it is not a file", null);
    }

    public SimDirectory directory(String path) {
        Inode inode = find(path);
        if (inode instanceof SimDirectory directory) {
            return directory;
        }
        throw new DiskException(inode == null ? Kind.NOT_FOUND : Kind.IO_ERROR, path, "it is not a directory", null);
    }

    /** The parent directory of a path. */
    public SimDirectory parent(String path) {
        List<String> names = SimPaths.names(path);
        Inode at = root;
        for (int i = 0; i < names.size() - 1; i++) {
            at = at instanceof SimDirectory directory ? directory.entries().get(names.get(i)) : null;
        }
        if (names.isEmpty() || !(at instanceof SimDirectory parent)) {
            throw new DiskException(at == null ? Kind.NOT_FOUND : Kind.IO_ERROR, path,
                    "the parent directory does not exist", null);
        }
        return parent;
    }

    /** The names in a directory that no longer exist, but that a power failure may bring back. */
    public List<String> unflushedRemovals(String directory) {
        return find(directory) instanceof SimDirectory found ? found.unflushedRemovals() : List.of();
    }

    /** The inode of a path. */
    public @Nullable Inode find(String path) {
        Inode at = root;
        int from = SimPaths.nameFrom(path, 0);
        while (from < path.length()) {
            int end = SimPaths.nameEnd(path, from);
            at = at instanceof SimDirectory directory ? directory.entries().get(path.substring(from, end)) : null;
            from = SimPaths.nameFrom(path, end);
        }
        return at;
    }

    /** Creates the missing directories of a path, and adds them to {@code made}. */
    public void makeDirectories(String path, List<Made> made) {
        SimDirectory at = root;
        for (String name : SimPaths.names(path)) {
            Inode next = at.entries().get(name);
            if (next == null) {
                next = new SimDirectory();
                SimDirectory.Operation operation = new SimDirectory.Operation(nextOperation());
                made.add(new Made(operations, at, operation));
                at.change(operation, name, next);
            }
            if (!(next instanceof SimDirectory directory)) {
                throw new DiskException(Kind.ALREADY_EXISTS, path, "'" + name + "' is a file", null);
            }
            at = directory;
        }
    }

    /** Records the creation of a directory. */
    public record Made(long number, SimDirectory parent, SimDirectory.Operation operation) {
    }

    private void unstick() {
        List<Runnable> waiting = List.copyOf(stuck);
        stuck.clear();
        waiting.forEach(end -> context.in(delay(), end));
    }

    private static long sizeOf(SimDirectory directory) {
        long sum = 0;
        for (Inode inode : directory.entries().values()) {
            sum += inode instanceof SimFile file ? file.size() : sizeOf((SimDirectory) inode);
        }
        return sum;
    }
}
