package dev.seedlog.server.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Probes;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.Shards;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.env.UnexpectedFailures;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.request.ForwardedRequest;
import dev.seedlog.request.Principal;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestScheduler;
import dev.seedlog.request.memory.MemoryAccount;
import dev.seedlog.request.memory.MemoryBudget;
import dev.seedlog.request.memory.MemoryCharge;
import dev.seedlog.request.memory.RequestClass;
import dev.seedlog.request.memory.Retainable;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.pipeline.RequestPipeline;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.RequestHeader;
import dev.seedlog.wire.message.SyncGroupRequest;
import dev.seedlog.wire.message.SyncGroupResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Shard 0 has the clients, whose requests belong to shard 1. */
class CrossShardRequestsTest {
    private static final int BUDGET_BYTES = 1_000_000;
    private static final int REQUEST_BYTES = 1_000;
    /** More than one user may have in transit. */
    private static final WireMessage LARGE_RESPONSE =
            SyncGroupResponse.builder().assignment(BufferSlice.of(new byte[BUDGET_BYTES / 10])).build();

    private final FakeClock clock = new FakeClock();
    private final TimerQueue timers = new TimerQueue(clock);
    private final Mailboxes[] mailboxes = Mailboxes.ofTwo();
    private final List<String> handled = new ArrayList<>();
    private final List<WireMessage> responses = new ArrayList<>();
    private final Shard sender = new Shard(0);
    private final Shard owner = new Shard(1);
    private boolean isOfNode;
    private Consumer<RequestContext> handler = context -> context.respond(LARGE_RESPONSE);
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

    @Test
    void responsesReturnTheTimeSpentOnOtherShards() {
        handler = context -> {
            clock.advanceMillis(3);
            context.addOtherShard(Nanos.ofMillis(4));
            context.respond(LARGE_RESPONSE);
        };
        ForwardedRequest request = send("alice");
        run(sender, owner);
        assertEquals(1, responses.size());
        assertEquals(Nanos.ofMillis(7), request.otherShardsNanos());
    }

    @Test
    void aQueuedRequestStaysChargedAndIsHandledAfterItsClientDisconnects() {
        send("alice").abandon();
        run(sender);
        assertEquals(REQUEST_BYTES, sender.budget.usedBytes());
        run(sender, owner);
        assertEquals(List.of("alice"), handled);
        assertEquals(0, sender.budget.usedBytes() + owner.budget.usedBytes());
    }

    @Test
    void aWaitingRequestStaysChargedUntilTheOtherShardHasDroppedIt() {
        handler = context -> {};
        ForwardedRequest request = send("alice");
        run(sender, owner);
        assertEquals(0, sender.budget.retainedBytes(), "a waiting request can be evicted");
        request.abandon();
        run(sender);
        assertEquals(REQUEST_BYTES, sender.budget.usedBytes());
        run(sender, owner);
        assertEquals(0, sender.budget.usedBytes());
    }

    @Test
    void aBatchThatWaitsForAnotherNodeDoesNotDelayItsUser() {
        MemoryAccount account = sender.budget.open(new MemoryAccount.Owner() {
            @Override
            public String user() {
                return "alice";
            }

            @Override
            public void evict() {
                throw new AssertionError("evicted");
            }
        });
        MemoryCharge batch = new MemoryCharge(account, RequestClass.LARGE_PRODUCE);
        batch.add(BUDGET_BYTES / 2);
        batch.retain();
        List<Retainable> holders = new ArrayList<>();
        handler = context -> {
            holders.add(context.retain(BufferSlice.EMPTY).memory());
            holders.get(0).park();
        };
        send("alice", List.of(batch));
        assertFalse(account.mayStartRequest(RequestClass.LARGE_PRODUCE, 0));
        run(sender, owner);
        clock.advanceMillis(100);
        run(sender, owner);
        assertTrue(account.mayStartRequest(RequestClass.LARGE_PRODUCE, 0));
        assertEquals(BUDGET_BYTES / 2, sender.budget.retainedBytes());
        holders.get(0).unpark();
        clock.advanceMillis(100);
        run(sender, owner);
        assertFalse(account.mayStartRequest(RequestClass.LARGE_PRODUCE, 0));
    }

    @Test
    void responsesInTransitDelayOnlyTheirOwnUser() {
        List.of("alice", "alice", "alice", "bob").forEach(this::send);
        run(sender);
        run(owner);
        assertEquals(List.of("alice", "bob"), handled);
        assertTrue(owner.budget.usedBytes() >= BUDGET_BYTES / 5);
        run(sender, owner);
        assertEquals(4, responses.size());
        assertEquals(0, owner.budget.usedBytes());
    }

    @Test
    void requestsBetweenNodesDoNotWait() {
        send("broker");
        isOfNode = true;
        send("broker");
        run(sender);
        run(owner);
        assertEquals(2, handled.size());
    }

    @Test
    void aNodesRequestKeepsItsPriorityOnTheOtherShard() {
        List<RequestContext> waiting = new ArrayList<>();
        handler = context -> {
            context.hold(BUDGET_BYTES / 10);
            waiting.add(context);
        };
        isOfNode = true;
        send("broker");
        run(sender, owner);
        assertTrue(waiting.get(0).isOfNode());
        assertEquals(0, owner.budget.usedBytes(), "the request uses the reserve");
    }

    @Test
    void aRequestThatWaitedForLongIsAuthorizedAgainOrDroppedWithItsClient() {
        send("alice");
        send("alice").abandon();
        send("alice");
        run(sender);
        run(owner);
        clock.advanceMillis(1_000);
        run(sender, owner);
        assertEquals(List.of("alice", "alice, authorized again"), handled);
        assertEquals(0, sender.budget.retainedBytes());
    }

    @Test
    void unchargedMessagesAreCountedUntilTheyAreConsumed() {
        sender.mailbox.send(1, new ShardMessage() {
            @Override
            public long unchargedBytes() {
                return Shards.DEFAULT_MEMORY_BYTES / 100;
            }
        });
        run(sender);
        assertTrue(sender.mailbox.hasTooManyUnchargedBytes());
        run(sender, owner);
        assertFalse(sender.mailbox.hasTooManyUnchargedBytes());
    }

    private ForwardedRequest send(String user) {
        return send(user, List.of());
    }

    private ForwardedRequest send(String user, List<Retainable> buffers) {
        ForwardedRequest origin = ForwardedRequest.of(sender.budget, null,
                new ClientInfo(new Principal("User", user), new HostPort("10.0.0.1", 4_000), "PLAINTEXT"), client);
        RequestContext context = new RequestContext(origin, Api.SYNC_GROUP, RequestHeader.builder()
                .requestApiKey(Api.SYNC_GROUP.id()).requestApiVersion((short) 4).clientId("test").build());
        origin.begin(context);
        context.hold(REQUEST_BYTES);
        if (isOfNode) {
            context.markAsNode();
        }
        long number = sender.outgoing.ask(1, context, SyncGroupRequest.builder().build(), buffers, client);
        context.whenAbandoned(() -> sender.outgoing.abandon(1, number));
        return origin;
    }

    /** Runs the given shards until they are idle. */
    private void run(Shard... shards) {
        for (int i = 0; i < 20; i++) {
            clock.advanceMillis(1);
            timers.expire();
            Stream.of(shards).forEach(Shard::turn);
        }
    }

    private final class Shard {
        private final MemoryBudget budget = new MemoryBudget(BUDGET_BYTES, timers, Probes.NONE);
        private final ShardMailbox mailbox;
        private final CrossShardRequests outgoing;
        private final IncomingRequests incoming;

        Shard(int number) {
            mailbox = new ShardMailbox(mailboxes[number], this::onMessage);
            outgoing = new CrossShardRequests(mailbox, pipeline(""), timers, budget);
            incoming = new IncomingRequests(mailbox,
                    new IncomingRequests.Pipelines(pipeline(""), pipeline(", authorized again")), clock, timers,
                    budget, RequestScheduler.ofShard(clock, timers, Probes.NONE), null);
        }

        private RequestPipeline pipeline(String suffix) {
            ApiTable apis = new ApiTable();
            apis.serve(Api.SYNC_GROUP, SyncGroupRequest::read).needsNoPermission().handledBy((context, request) -> {
                handled.add(context.client().requirePrincipal().name() + suffix);
                handler.accept(context);
            });
            return new RequestPipeline(apis, UnexpectedFailures.forbidden());
        }

        private void onMessage(int from, ShardMessage message) {
            outgoing.onMessage(from, message);
            incoming.onMessage(from, message);
        }

        void turn() {
            Mailboxes own = mailboxes[mailbox.self()];
            while (!own.in.isEmpty()) {
                mailbox.onMail(1 - mailbox.self(), own.take());
            }
            outgoing.endTurn();
            incoming.endTurn();
            mailbox.endTurn();
        }
    }
}
