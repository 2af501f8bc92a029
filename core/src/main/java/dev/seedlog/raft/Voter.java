package dev.seedlog.raft;

/**
 * A voter in a VotersRecord (KIP-853).
 *
 * @param key the voter's node id and directory id
 * @param endpoints the voter's addresses
 * @param minSupportedVersion the lowest supported kraft.version
 * @param maxSupportedVersion the highest supported kraft.version
 */
public record Voter(ReplicaKey key, Endpoints endpoints, int minSupportedVersion, int maxSupportedVersion) {

    /** A voter that supports the same versions as this code, 0 and 1. */
    public static Voter of(ReplicaKey key, Endpoints endpoints) {
        return new Voter(key, endpoints, 0, 1);
    }
}
