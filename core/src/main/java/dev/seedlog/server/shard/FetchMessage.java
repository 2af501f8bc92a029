package dev.seedlog.server.shard;

import dev.seedlog.env.ShardMessage;
import dev.seedlog.replica.fetch.ShardFetchRequest;
import dev.seedlog.replica.fetch.ShardFetchResult;
import dev.seedlog.request.Principal;

/** Messages between shards about fetches that involve several of them. */
sealed interface FetchMessage extends ShardMessage {

    /** Asks a shard to read its partitions. */
    record Request(long id, ShardFetchRequest request) implements FetchMessage {
    }

    /** The result. The receiver releases the records. */
    record Result(long id, ShardFetchResult result) implements FetchMessage {
    }

    /** Cancels a request. */
    record Cancel(long id) implements FetchMessage {
    }

    /** Removes the receiver's part of a session that has ended. */
    record EndPart(int sessionId) implements FetchMessage {
    }

    /** Closes a session, because its client has started a new one on another shard. */
    record EndSession(int sessionId, Principal principal) implements FetchMessage {
    }
}
