package dev.seedlog.server.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.seedlog.machine.FakeClock;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.quota.ClientQuotas;
import dev.seedlog.server.quota.LimitedClient;
import dev.seedlog.server.quota.QuotaClass;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.HeartbeatRequest;
import dev.seedlog.wire.message.HeartbeatResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuotaStageTest {

    private static final int THROTTLE_MS = 250;

    private final FakeClock clock = new FakeClock();
    private final FakeClient client = new FakeClient();
    private final List<String> charged = new ArrayList<>();
    private final LimitedClient limited = new LimitedClient() {
        @Override
        public int admitProduce(int requestBytes) {
            return 0;
        }

        @Override
        public boolean isFetchExhausted() {
            return false;
        }

        @Override
        public int charge(RequestContext context, QuotaClass quota, long workNanos) {
            charged.add(context.clientId() + " " + quota + " " + workNanos / 1_000_000);
            return THROTTLE_MS;
        }

        @Override
        public int maxFetchBytes() {
            return Integer.MAX_VALUE;
        }
    };
    private final ClientQuotas quotas = context -> limited;

    private RequestHandler<HeartbeatRequest> before(ClientQuotas used, QuotaClass quota,
            RequestHandler<HeartbeatRequest> handler) {
        ApiTable apis = new ApiTable();
        apis.serve(Api.HEARTBEAT, HeartbeatRequest::read).countsAs(quota)
                .exemptsFromQuotas(request -> request.groupId().equals("exempt")).needsNoPermission()
                .handledBy(handler);
        ApiTable measured = new ApiTable();
        measured.addAll(apis.definitions(), apis, new QuotaStage(used, clock));
        @SuppressWarnings("unchecked")
        RequestHandler<HeartbeatRequest> stage = (RequestHandler<HeartbeatRequest>) measured.find(Api.HEARTBEAT)
                .handler();
        return stage;
    }

    @Test
    void chargesTheClientAndReturnsTheThrottleTime() {
        RequestContext context = client.ask(Api.HEARTBEAT, 4);
        before(quotas, QuotaClass.REQUEST_TIME, (asked, request) -> {
            clock.advanceMillis(3);
            asked.respond(HeartbeatResponse.builder().build());
        }).handle(context, HeartbeatRequest.builder().build());
        assertEquals(List.of("played REQUEST_TIME 3"), charged);
        assertEquals(THROTTLE_MS, ((HeartbeatResponse) client.response).throttleTimeMs());
        assertEquals(THROTTLE_MS, context.throttleTimeMs());
    }

    @Test
    void theTimeInWhichARequestWaitsIsNotCharged() {
        RequestContext context = client.ask(Api.HEARTBEAT, 4);
        before(quotas, QuotaClass.FETCH, (asked, request) -> clock.advanceMillis(2))
                .handle(context, HeartbeatRequest.builder().build());
        assertEquals(List.of(), charged, "it has no response yet");
        clock.advanceMillis(500);
        context.respond(HeartbeatResponse.builder().build());
        assertEquals(List.of("played FETCH 2"), charged);
    }

    @Test
    void theTimeOfOtherShardsIsCharged() {
        before(quotas, QuotaClass.FETCH, (asked, request) -> {
            clock.advanceMillis(2);
            asked.addOtherShard(5_000_000);
            asked.respond(HeartbeatResponse.builder().build());
        }).handle(client.ask(Api.HEARTBEAT, 4), HeartbeatRequest.builder().build());
        assertEquals(List.of("played FETCH 7"), charged);
    }

    @Test
    void requestsOfClientsWithoutQuotaAndOfOtherNodesAreNotCharged() {
        before(context -> null, QuotaClass.FETCH, (context, request) -> context.respondNothing())
                .handle(client.ask(Api.HEARTBEAT, 4), HeartbeatRequest.builder().build());
        RequestContext exempt = client.ask(Api.HEARTBEAT, 4);
        before(quotas, QuotaClass.FETCH, (context, request) -> context.respondNothing())
                .handle(exempt, HeartbeatRequest.builder().groupId("exempt").build());
        assertEquals(List.of(), charged);
        assertEquals(0, exempt.throttleTimeMs());
    }

    @Test
    void withoutQuotasTheHandlerIsCalledDirectly() {
        RequestHandler<HeartbeatRequest> handler = (context, request) -> context.respondNothing();
        assertSame(handler, before(ClientQuotas.NONE, QuotaClass.REQUEST_TIME, handler));
        assertSame(handler, before(quotas, QuotaClass.EXEMPT, handler));
    }
}
