package dev.seedlog.server.shard;

import dev.seedlog.env.ShardMessage;
import dev.seedlog.replica.fetch.ShardFetchRequest;
import dev.seedlog.replica.fetch.ShardFetchResult;
import dev.seedlog.request.Principal;

/** Messages that shards exchange to serve a fetch whose partitions span several shards. */
sealed interface FetchMessage extends ShardMessage {

    /** Asks a shard to read its partitions. */
    record Request(long id, ShardFetchRequest request) implements FetchMessage {
        @Override
        public long unchargedBytes() {
            return ELEMENT_BYTES * (2L + request.changed().size() + request.forgotten().size());
        }
    }

    /** The records that a shard has read. The receiver must release them. */
    record Result(long id, ShardFetchResult result) implements FetchMessage {
    }

    /** Cancels a request. */
    record Cancel(long id) implements FetchMessage {
    }

    /** Tells the receiving shard to discard its part of a fetch session that has ended. */
    record EndPart(int sessionId) implements FetchMessage {
    }

    /** Closes a session, because its client has started a new one on another shard. */
    record EndSession(int sessionId, Principal principal) implements FetchMessage {
    }
}
