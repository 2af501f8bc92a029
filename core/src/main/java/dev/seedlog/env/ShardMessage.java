package dev.seedlog.env;

/** A message between two shards of the same node. Either the message is immutable or the receiver takes ownership. */
public interface ShardMessage {
}
