package dev.seedlog.simworld.disk;

import dev.seedlog.env.Disk;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Gives top-level directories their own file systems. All other paths share the host's disk capacity. */
public final class SimVolumes {
    private static final String ROOT = "/";

    private final SimDisk disk;
    private final Map<String, Long> capacities = new TreeMap<>();

    SimVolumes(SimDisk disk) {
        this.disk = disk;
    }

    /** Makes a directory a separate file system, or resizes that file system. Existing files stay. */
    public void mount(String directory, long capacityBytes) {
        capacities.put(directory, capacityBytes);
    }

    /** The mount point of the file system that contains a path. */
    public String mountPoint(String path) {
        for (String directory : capacities.keySet()) {
            if (Disk.isWithin(path, directory)) {
                return directory;
            }
        }
        return ROOT;
    }

    /** The size of the file system that contains a path. */
    public long capacityBytes(String path) {
        return capacities.getOrDefault(mountPoint(path), disk.capacityBytes());
    }

    /** The bytes that can still be written at a path. */
    public long freeBytes(String path) {
        String directory = mountPoint(path);
        return directory.equals(ROOT) ? disk.freeBytes()
                : Math.max(0, Math.min(disk.freeBytes(), capacityBytes(path) - sizeOf(disk.find(directory))));
    }

    private static long sizeOf(@Nullable Inode inode) {
        if (inode instanceof SimDirectory directory) {
            return directory.entries().values().stream().mapToLong(SimVolumes::sizeOf).sum();
        }
        return inode instanceof SimFile file ? file.size() : 0;
    }
}
