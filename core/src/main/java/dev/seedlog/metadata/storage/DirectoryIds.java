package dev.seedlog.metadata.storage;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.RandomSource;
import java.util.ArrayList;
import java.util.List;

/** Reserved directory ids that describe a replica's state instead of naming a log directory (KIP-858). */
public final class DirectoryIds {

    /** The replica was created before directories had ids. */
    public static final Uuid MIGRATING = Uuid.ZERO;
    /** The broker has not selected a directory yet. */
    public static final Uuid UNASSIGNED = new Uuid(0, 1);
    /** The directory is offline, and the broker does not know its id. */
    public static final Uuid LOST = new Uuid(0, 2);
    /** The replica has fewer records than it had. Only Seedlog uses this id; for Kafka it is an offline directory. */
    public static final Uuid INCOMPLETE = new Uuid(0, 36);

    private static final int RESERVED_IDS = 100;

    private DirectoryIds() {
    }

    /** Whether an id is reserved. */
    public static boolean isReserved(Uuid id) {
        return id.mostSignificantBits() == 0 && id.leastSignificantBits() < RESERVED_IDS;
    }

    /**
     * Whether a replica in this directory is available.
     *
     * @param online the broker's online directories
     */
    public static boolean isOnline(Uuid directory, List<Uuid> online) {
        if (directory.equals(UNASSIGNED) || directory.equals(MIGRATING)) {
            return true;
        }
        if (directory.equals(LOST) || directory.equals(INCOMPLETE)) {
            return false;
        }
        // An old registration without directory ids: all its directories are online.
        return online.isEmpty() || online.contains(directory);
    }

    /** A list of {@code count} times {@link #MIGRATING}. */
    public static List<Uuid> allMigrating(int count) {
        List<Uuid> ids = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            ids.add(MIGRATING);
        }
        return List.copyOf(ids);
    }

    /** A random id for a directory or a cluster. It is not reserved, and has no leading dash, as an option has. */
    public static Uuid random(RandomSource random) {
        Uuid id;
        do {
            id = new Uuid(random.nextLong(), random.nextLong());
        } while (isReserved(id) || id.toString().startsWith("-"));
        return id;
    }
}
