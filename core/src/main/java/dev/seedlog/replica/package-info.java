/**
 * The partitions of this broker. {@link dev.seedlog.replica.Replicas} applies metadata changes. {@code
 * ReplicaLogOpener} gives each {@link dev.seedlog.replica.Replica} its log, and {@code ReplicaRoles} makes it a leader
 * or a follower. Requests that wait for a partition end with its leader epoch.
 * {@code IncompleteReplicas} keeps a replica that has lost records from either role until the controller knows.
 * {@link dev.seedlog.replica.ReplicaRepairs} takes a replica with damage out of the ISR until it is whole.
 *
 * <p>Packages below import each other in one direction: {@code served} &lt; {@code leader}, {@code follower} &lt; this
 * package &lt; {@code fetch}, which has the path of a fetch.
 */
@NullMarked
package dev.seedlog.replica;

import org.jspecify.annotations.NullMarked;
