/**
 * Kafka's Raft for the metadata log (KIP-595), as a state machine without I/O.
 *
 * <h2>The problem</h2>
 *
 * <p>A few nodes, the <i>voters</i>, must agree on one log of records. Any minority of them may crash, lose unflushed
 * writes or be partitioned away, and messages may be late or lost. A record that was once reported as committed must
 * never change. Additional nodes, the <i>observers</i>, copy the log without voting. Every broker-only node is an
 * observer.
 *
 * <p>Section numbers refer to Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014.
 *
 * <h2>The differences from the paper</h2>
 *
 * <pre>
 * the paper                          here
 * term                               epoch
 * index of an entry                  offset of a record
 * commit index                       high watermark, which is exclusive
 * the leader pushes AppendEntries    a follower pulls with Fetch; its offset acknowledges all records before it
 * the leader's heartbeats            a fetch that waits at the leader; BeginQuorumEpoch announces a new leader
 * the no-op at the start of a term   the LeaderChange record
 * stepping back to a common entry    the leader names the end of the follower's last epoch
 * </pre>
 *
 * <h2>How to drive it</h2>
 *
 * <p>{@link dev.seedlog.raft.RaftKernel} receives input through {@code step(input, now)}. Each call returns a list of
 * effects and the deadline for the next call. A driver executes the effects in order, and reports their results as
 * later inputs. {@code RaftDriver} in the package {@code quorum} is the driver that performs disk and network I/O. The
 * kernel reads only the offsets and epochs of the log ({@link dev.seedlog.raft.RaftLogView}), and never the content of
 * the state machine's records.
 *
 * <p>For example, three voters commit a record at offset 7 as follows:
 *
 * <pre>
 * at the leader   ClientAppend                    gives  AppendRecords at 7, FlushLog, and replies to waiting fetches
 *                 LogFlushed up to 8              gives  nothing; one voter is no majority
 * at a follower   ResponseReceived with 7         gives  AppendFetched, FlushLog
 *                 LogFlushed up to 8              gives  SendRequest: a fetch at 8
 * at the leader   RequestReceived: a fetch at 8   gives  CommitAdvanced to 8, and replies with the new high watermark
 * </pre>
 *
 * <p>The leader sends a record while its own flush is still running. That is safe, because only the records that a
 * voter has flushed count towards the majority.
 *
 * <h2>Elections</h2>
 *
 * <p>{@link dev.seedlog.raft.RaftRole} lists the roles and their transitions, and {@code Elections} implements the
 * rules.
 *
 * <ol>
 *   <li>A follower that gets no response within the fetch timeout becomes <i>prospective</i>. It asks the other voters
 *       whether they would vote for it, without changing the epoch. A voter that still hears from the leader rejects
 *       the request, so a node that was isolated cannot depose a healthy leader when it returns (pre-vote, KIP-996).
 *   <li>With a majority of pre-votes it becomes a <i>candidate</i>. It raises the epoch, votes for itself, and asks for
 *       votes.
 *   <li>A voter grants one vote in an epoch, and only to a candidate whose log is not behind its own. Logs are compared
 *       by their last epoch, and then by their length (section 5.4.1).
 *   <li>With a majority of votes the candidate is the leader. If the votes are split, random timeouts let one candidate
 *       start the next election before the others.
 * </ol>
 *
 * <p>A leader resigns when no majority has fetched for one and a half fetch timeouts. Otherwise the clients on its side
 * of a network partition would wait for it forever. A restarted leader resigns too: it may have lost records that its
 * followers have, and would write different records with the same offset and epoch.
 *
 * <h2>Replication</h2>
 *
 * <p>A fetch names an offset, and the epoch of the record before it. An epoch has one leader, which writes each offset
 * once. If the leader's record before that offset has the same epoch, the two logs are therefore identical up to that
 * offset. Otherwise the leader responds with the end of the epoch in its own log, and the follower truncates.
 * {@code Leading} and {@code Following} implement the two sides.
 *
 * <p>The high watermark is the offset that a majority has flushed, provided that the flushed range includes a record of
 * the leader's own epoch (section 5.4.2). Counting copies is not enough for older records:
 *
 * <pre>
 * voter 1   1  2      leads epoch 4, and has just copied its record of epoch 2 to voter 2
 * voter 2   1  2
 * voter 3   1  3      led epoch 3 with the vote of voter 2, and wrote this record alone
 * </pre>
 *
 * <p>A majority has the record of epoch 2. But if voter 1 fails now, voter 3 can win, because its last epoch is the
 * highest. It then replaces that record. Once voter 2 also has a record of epoch 4, it no longer votes for voter 3.
 * Each leader therefore starts its epoch with a LeaderChange record; committing that record also commits all earlier
 * records.
 *
 * <h2>Snapshots and voters</h2>
 *
 * <p>The state machine writes snapshots of committed state, and the log before them is deleted. A replica that fetches
 * below the leader's log start gets the id of a snapshot instead, and fetches the snapshot in chunks (KIP-630).
 *
 * <p>The voters are either configured statically or stored in the log itself. In the second case, {@code VoterChanges}
 * adds or removes one voter at a time (KIP-853).
 *
 * <h2>A voter that has lost its disk</h2>
 *
 * <p>The paper assumes that flushed state survives. A voter that has lost this state could vote twice in an epoch, or
 * elect a candidate that is missing a record which this voter helped to commit. Such a voter is said to be <i>under
 * repair</i>. It fetches, but grants no vote until it has caught up. {@code EpochSurvey} distinguishes a voter that has
 * lost its disk from a voter in a new cluster.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>An epoch has at most one leader.
 *   <li>Two logs with the same epoch at an offset are equal up to that offset.
 *   <li>Each leader has all records that earlier leaders have committed.
 *   <li>A voter sends a vote or an acknowledgement only after the reported state is durable.
 * </ul>
 *
 * <p>The scripts of {@code RaftScriptTest} show these rules message by message; start with
 * {@code first_election.script}. {@code RandomClusterTest} checks the invariants under random faults.
 */
@NullMarked
package dev.seedlog.raft;

import org.jspecify.annotations.NullMarked;
