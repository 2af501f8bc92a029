package dev.seedlog.server.shard;

import dev.seedlog.env.ShardMessage;
import java.util.List;

/**
 * All messages that one shard sends to another in one event loop iteration.
 *
 * @param receipt true if this batch acknowledges the other shard's batches; false if it needs an acknowledgement itself
 * @param mails the messages in order
 */
record MessageBatch(boolean receipt, List<ShardMessage> mails) implements ShardMessage {
}
