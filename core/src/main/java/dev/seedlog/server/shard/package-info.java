/**
 * Spreads requests over the shards of a node. With one shard nothing of this is used.
 *
 * <p><b>Ownership.</b> The first shard has what a node has once: the log directories, the quorum, the controller, the
 * broker's registration, the listeners. Every shard has partitions (by topic name and partition number) with their
 * logs and leaders, the coordinators on its partitions of internal topics, and its own connections and fetch sessions.
 *
 * <p><b>Messages.</b> {@code ShardMailbox} puts all that one shard sends to another in a turn into one message batch.
 * The next batch in the other direction acknowledges it. Order is FIFO between two shards. If a mailbox is full,
 * messages wait and the shard reads no more requests. Messages are immutable or belong to the receiver.
 *
 * <p><b>Requests.</b> A request for one shard is forwarded as the frame that came in. A request that names partitions
 * or groups of several shards is split, each part is served by the unchanged handler, and the responses are merged.
 * Records for another shard are lent for its turn ({@code FrameLoans}), and charged to their client
 * until they are returned.
 *
 * <p><b>Metadata.</b> Each committed image goes to the other shards in order. A response that may reveal new metadata
 * waits until every shard has applied it ({@code MetadataGate}).
 */
@NullMarked
package dev.seedlog.server.shard;

import org.jspecify.annotations.NullMarked;
