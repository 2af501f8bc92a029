/**
 * Manages the partition replicas that a broker hosts. Start with {@link dev.seedlog.replica.ReplicaManager}, which
 * applies metadata changes, and {@link dev.seedlog.replica.Replica}, which holds one replica's state. {@code
 * ReplicaLogOpener} opens a replica's log, and {@code ReplicaRoles} makes the replica a leader or a follower. Requests
 * that wait on a replica end when its role ends.
 *
 * <p>Two classes handle storage faults. {@code IncompleteReplicas} stops a replica that has lost records from leading
 * or following until the controller knows about the loss. {@link dev.seedlog.replica.ReplicaRepairs} takes a corrupt
 * replica out of the ISR until it is repaired.
 *
 * <p>Dependencies point one way: {@code fetch} uses this package, which uses {@code leader} and {@code follower}, which
 * use {@code served}.
 */
@NullMarked
package dev.seedlog.replica;

import org.jspecify.annotations.NullMarked;
