package dev.seedlog.raft;

import dev.seedlog.base.Uuid;

/**
 * Identifies a replica by its node id and its metadata directory (KIP-853). A node with a new disk gets a different
 * key, so that votes and acknowledgements made with the old disk are not attributed to the new replica.
 *
 * @param id the node id, or -1
 * @param directoryId the id of the metadata directory; {@link Uuid#ZERO} if unknown
 */
public record ReplicaKey(int id, Uuid directoryId) implements Comparable<ReplicaKey> {

    /** No replica. */
    public static final ReplicaKey NONE = new ReplicaKey(-1, Uuid.ZERO);

    /** A replica with an unknown directory. */
    public static ReplicaKey of(int id) {
        return new ReplicaKey(id, Uuid.ZERO);
    }

    /** Whether this is a replica. */
    public boolean isPresent() {
        return id >= 0;
    }

    /** Whether {@code other} has the same id and, if this key has a directory, the same directory. */
    public boolean matches(ReplicaKey other) {
        return id == other.id && (directoryId.isZero() || directoryId.equals(other.directoryId));
    }

    @Override
    public int compareTo(ReplicaKey other) {
        int byId = Integer.compare(id, other.id);
        return byId != 0 ? byId : directoryId.compareTo(other.directoryId);
    }
}
