package dev.seedlog.raft;

/**
 * The identity of this replica.
 *
 * @param clusterId the cluster id
 * @param local the node id and metadata directory id; the node id is -1 for an observer that has no node id
 * @param endpoints this replica's controller listener addresses
 */
public record RaftIdentity(String clusterId, ReplicaKey local, Endpoints endpoints) {
}
