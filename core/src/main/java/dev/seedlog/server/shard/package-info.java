/**
 * Routes requests between the shards (single-threaded event loops) and the control loop of a node.
 *
 * <p><b>Ownership.</b> The control loop owns the node-wide components: the log directories, the metadata quorum, the
 * controller, the broker registration and the listeners. Partitions are distributed across all shards by topic name and
 * partition number. Each shard owns the logs and leader state of its partitions, and runs the coordinators for its
 * internal topic partitions. Each shard also has its own connections and fetch sessions.
 *
 * <p><b>Messages.</b> {@code ShardMailbox} combines everything that one shard sends to another during an event loop
 * iteration into a single batch, which is acknowledged by the next batch in the opposite direction. Delivery between
 * two shards is FIFO. If a mailbox is full, messages are queued and the sending shard stops reading requests. A message
 * is either immutable or handed over to the receiver.
 *
 * <p><b>Requests.</b> A request for a single other shard is forwarded as the original frame. A request that involves
 * partitions or groups on several shards is split; each part goes to the regular handler, and the responses are merged.
 * Records for another shard are passed by reference ({@code RetainedFrames}). They count against the
 * client's memory until that shard releases them, even if the client disconnects ({@code IncomingRequests}).
 *
 * <p><b>Metadata.</b> The control loop sends each committed metadata image to the shards, in order. A response
 * that might reveal new metadata is held until every shard has applied that metadata ({@code MetadataGate}).
 */
@NullMarked
package dev.seedlog.server.shard;

import org.jspecify.annotations.NullMarked;
