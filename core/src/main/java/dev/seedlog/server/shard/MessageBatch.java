package dev.seedlog.server.shard;

import dev.seedlog.env.ShardMessage;
import java.util.List;

/**
 * All messages that one shard sends to another in one event loop iteration.
 *
 * @param receipt true if this batch acknowledges the other shard's batches; false if it needs an acknowledgement itself
 * @param mails the messages in order
 * @param sentBytes the total {@link ShardMessage#unchargedBytes} that the sender has sent to the receiver so far
 * @param consumedBytes the {@code sentBytes} of the latest batch that the sender has received from the receiver
 */
record MessageBatch(boolean receipt, List<ShardMessage> mails, long sentBytes, long consumedBytes)
        implements ShardMessage {
}
