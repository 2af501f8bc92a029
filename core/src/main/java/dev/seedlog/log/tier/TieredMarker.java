package dev.seedlog.log.tier;

import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.OpenMode;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.integrity.Inventory;
import dev.seedlog.log.io.LogContext;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * An empty marker file indicating that a replica deleted local records because they had been uploaded to the object
 * store. If those records are later absent from the object store, the marker shows that they were lost rather than
 * expired.
 *
 * <p>Disabling tiered storage must invalidate the marker, even on a broker that is down at the time. The file name
 * therefore ends with the leader epoch in which tiered storage was last disabled, if it ever was, so that an outdated
 * marker can be recognized by its name.
 */
public final class TieredMarker {
    private TieredMarker() {
    }

    /**
     * Returns the offset below which the replica deleted its uploaded records, or empty if the directory is unreadable
     * or has no marker. Segments that were lost instead of deleted do not count, because they may not have been
     * uploaded.
     */
    public static OptionalLong reliedOnBelow(Disk disk, String directory, int turnOffEpoch) {
        try {
            if (!disk.exists(directory + "/" + name(turnOffEpoch))) {
                return OptionalLong.empty();
            }
            Inventory inventory = Inventory.read(disk, directory);
            // Even if all earlier segments were lost, the marker shows that the object store covers the first offset.
            long deletedBelow = inventory == null ? Long.MAX_VALUE : Math.max(1, inventory.deletedBelow());
            return names(disk, directory).filter(name -> name.endsWith(LogFileNames.LOG))
                    .mapToLong(name -> Math.min(LogFileNames.offsetOf(name), deletedBelow)).min();
        } catch (DiskException e) {
            // The shard that owns the log is responsible for taking the directory offline.
            return OptionalLong.empty();
        }
    }

    /** Whether a log has the marker. */
    public static boolean isSet(PartitionLog log, int turnOffEpoch) {
        return log.state().search(() -> log.state().context.disk().exists(log.directory() + "/" + name(turnOffEpoch)));
    }

    /** Creates or removes the marker. The next flush of the directory makes that durable. */
    public static void set(PartitionLog log, int turnOffEpoch, boolean isWanted) {
        if (isSet(log, turnOffEpoch) != isWanted) {
            replace(log, isWanted ? List.of(name(turnOffEpoch)) : List.of());
        }
    }

    public static void copy(PartitionLog from, PartitionLog to) {
        replace(to, markersOf(from));
    }

    private static void replace(PartitionLog log, List<String> markers) {
        LogContext context = log.state().context;
        try {
            markersOf(log).forEach(name -> context.disk().delete(log.directory() + "/" + name));
            markers.forEach(name -> context.disk().open(log.directory() + "/" + name, OpenMode.CREATE).close());
        } catch (DiskException e) {
            throw context.health().fail("writing " + log.directory() + "/" + LogFileNames.TIERED, e);
        }
    }

    private static List<String> markersOf(PartitionLog log) {
        return log.state().search(() -> names(log.state().context.disk(), log.directory())
                .filter(name -> name.startsWith(LogFileNames.TIERED)).toList());
    }

    private static Stream<String> names(Disk disk, String directory) {
        return disk.list(directory).stream().map(DirectoryEntry::name);
    }

    private static String name(int turnOffEpoch) {
        return LogFileNames.TIERED + (turnOffEpoch == 0 ? "" : "_" + turnOffEpoch);
    }
}
