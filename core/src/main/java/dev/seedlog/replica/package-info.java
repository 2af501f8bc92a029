/**
 * Manages the partition replicas that a broker hosts. Read the classes in this order:
 *
 * <ol>
 *   <li>{@link dev.seedlog.replica.ReplicaManager} applies metadata changes to each {@code Replica}.
 *   <li>{@code ReplicaLogOpener} finds or creates the replica's log.
 *   <li>{@code LeaderEligibility} decides whether the replica leads, and {@code ReplicaRoles} starts its role. Requests
 *       that wait on a replica end when its role ends.
 *   <li>{@code IncompleteReplicas} blocks a replica that has lost records until the controller knows about the loss.
 *   <li>{@code DirectoryMoves} moves replicas between log directories.
 * </ol>
 *
 * <p>This package is built from these subpackages:
 *
 * <ul>
 *   <li>{@code leader}, {@code follower}: the two roles, which share {@code served} and {@code throttle}
 *   <li>{@code storage}, {@code report}, {@code metrics}: log directories, requests to the controller, and meters
 * </ul>
 *
 * <p>The other subpackages build on this package, which does not depend on them:
 *
 * <ul>
 *   <li>{@code lookup}, {@code fetch}: serving client and follower requests
 *   <li>{@code background}, {@code repair}: periodic work, tiered storage, and the repair of corrupt replicas
 * </ul>
 */
@NullMarked
package dev.seedlog.replica;

import org.jspecify.annotations.NullMarked;
