package dev.seedlog.server.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Probes;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.env.UnexpectedFailures;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.request.ForwardedRequest;
import dev.seedlog.request.Principal;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.memory.MemoryBudget;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.pipeline.RequestPipeline;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.HeartbeatRequest;
import dev.seedlog.wire.message.HeartbeatResponse;
import dev.seedlog.wire.message.RequestHeader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Shard 0 has a client whose request belongs to shard 1. */
class CrossShardRequestsTest {

    private static final long NANOS_PER_MS = 1_000_000;

    private final FakeClock clock = new FakeClock();
    private final Mailboxes[] mailboxes = Mailboxes.ofTwo();
    private final ShardMailbox[] shardMailboxes = {mailbox(0), mailbox(1)};
    private final CrossShardRequests[] shards = {requests(0), requests(1)};
    private final List<WireMessage> responses = new ArrayList<>();
    private final ForwardedRequest.Sender client = new ForwardedRequest.Sender() {
        @Override
        public void onResponse(WireMessage response) {
            responses.add(response);
        }

        @Override
        public void onDisconnect(CloseReason why) {
            throw new AssertionError(why);
        }
    };

    private ShardMailbox mailbox(int shard) {
        return new ShardMailbox(mailboxes[shard],
                (from, message) -> shards[shard].onMail(from, (RequestMessage) message));
    }

    /** Each request takes 3 ms here, and 4 ms on another shard. */
    private CrossShardRequests requests(int shard) {
        ApiTable apis = new ApiTable();
        apis.serve(Api.HEARTBEAT, HeartbeatRequest::read).needsNoPermission().handledBy((context, request) -> {
            clock.advanceMillis(3);
            context.addOtherShard(4 * NANOS_PER_MS);
            context.respond(HeartbeatResponse.builder().build());
        });
        return new CrossShardRequests(shardMailboxes[shard], new RequestPipeline(apis, UnexpectedFailures.forbidden()),
                clock,
                new MemoryBudget(1_000_000, new TimerQueue(clock), Probes.NONE));
    }

    private void turn(int shard) {
        while (!mailboxes[shard].in.isEmpty()) {
            shardMailboxes[shard].onMail(1 - shard, mailboxes[shard].take());
        }
        shards[shard].endTurn();
        shardMailboxes[shard].endTurn();
    }

    @Test
    void responsesReturnTheTimeSpentOnOtherShards() {
        ForwardedRequest origin = new ForwardedRequest(
                new ClientInfo(Principal.ANONYMOUS, new HostPort("10.0.0.1", 4_000), "PLAINTEXT"), client);
        RequestContext context = new RequestContext(origin, Api.HEARTBEAT, RequestHeader.builder()
                .requestApiKey(Api.HEARTBEAT.id()).requestApiVersion((short) 4).clientId("test").build());
        shards[0].ask(1, context, HeartbeatRequest.builder().build(), List.of(), client);
        turn(0);
        turn(1);
        turn(0);
        assertEquals(1, responses.size());
        assertEquals(7 * NANOS_PER_MS, context.otherShardsNanos());
    }
}
