package dev.seedlog.server.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.RecordApplier;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.security.QuotaEntity;
import dev.seedlog.metadata.security.QuotaKey;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.request.ForwardedRequest;
import dev.seedlog.request.Principal;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.RequestHeader;
import dev.seedlog.wire.metadata.ClientQuotaRecord;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class ShardQuotasTest {

    private static final QuotaWindows WINDOWS = new QuotaWindows(11, Nanos.ofSeconds(1));
    private static final int MAX_BYTES = 10 * 1_024;

    private final FakeClock clock = new FakeClock();
    private final TimerQueue timers = new TimerQueue(clock);
    private final List<UsageReport> reports = new ArrayList<>();
    private final ShardEnv env = new ShardEnv(clock, timers, null, null, null, null, null, null);
    private MetadataImage image = MetadataImage.EMPTY;
    private final ShardQuotas quotas = new ShardQuotas(env, () -> image, WINDOWS, MAX_BYTES, reports::add);
    private final ShardQuotas otherShard = new ShardQuotas(env, () -> image, WINDOWS, MAX_BYTES, report -> {});

    private void set(QuotaEntity entity, QuotaKey key, double value) {
        image = new RecordApplier(SupportedFeatures.CURRENT).apply(image, MetadataRecord.of(ClientQuotaRecord.builder()
                .entity(entity.parts()).key(key.text()).value(value).build()), 1);
    }

    private static ForwardedRequest connection(String user) {
        return new ForwardedRequest(new ClientInfo(user == null ? null : new Principal("User", user),
                new HostPort("10.0.0.1", 4_000), "PLAINTEXT"), new ForwardedRequest.Sender() {
                    @Override
                    public void onResponse(WireMessage response) {
                    }

                    @Override
                    public void onDisconnect(CloseReason why) {
                    }
                });
    }

    private static RequestContext request(ForwardedRequest from, String clientId, int bytes) {
        RequestContext context = new RequestContext(from, Api.PRODUCE,
                RequestHeader.builder().requestApiVersion((short) 9).clientId(clientId).build(), bytes);
        from.begin(context);
        return context;
    }

    private static int produce(ShardQuotas shard, ForwardedRequest from, int bytes) {
        return produce(shard, request(from, "app", bytes));
    }

    private static int produce(ShardQuotas shard, RequestContext context) {
        shard.find(context).admitProduce(context.requestBytes());
        return shard.find(context).charge(context, QuotaClass.PRODUCE, 0);
    }

    @Test
    void aLookupIsKeptUntilTheQuotasChange() {
        ForwardedRequest alice = connection("alice");
        assertNull(quotas.find(request(alice, "app", 1)));
        set(QuotaEntity.of(QuotaEntity.USER, "bob"), QuotaKey.PRODUCER_BYTE_RATE, 100);
        assertNull(quotas.find(request(alice, "app", 1)));
        set(QuotaEntity.of(QuotaEntity.CLIENT_ID, "app"), QuotaKey.PRODUCER_BYTE_RATE, 100);
        LimitedClient found = quotas.find(request(alice, "app", 1));
        assertNotNull(found);
        assertSame(found, quotas.find(request(alice, new String("app"), 1)));
        assertNull(quotas.find(request(alice, "other", 1)));
        assertNull(quotas.find(request(connection(null), "app", 1)), "no quotas before the login");
    }

    @Test
    void connectionsOfOneUserShareItsQuota() {
        set(QuotaEntity.of(QuotaEntity.USER, null), QuotaKey.PRODUCER_BYTE_RATE, 100);
        assertEquals(0, produce(quotas, connection("alice"), 1_000));
        assertEquals(1_000, produce(quotas, connection("alice"), 100));
        assertEquals(0, produce(quotas, connection("bob"), 1_000));
    }

    @Test
    void newClientIdsShareAQuotaWhenTheMemoryForUsageIsFull() {
        set(QuotaEntity.of(QuotaEntity.CLIENT_ID, null), QuotaKey.PRODUCER_BYTE_RATE, 100);
        int throttleMs = 0;
        for (int i = 0; i < 100; i++) {
            throttleMs = produce(quotas, request(connection("alice"), i + "x".repeat(30_000), 100));
        }
        clock.advanceMillis(50);
        timers.expire();
        assertEquals(11, reports.get(0).items().size());
        assertEquals(256, reports.get(0).items().get(0).id().clientId().length());
        assertEquals(11_000, throttleMs, "further connections wait for this debt");
    }

    @Test
    void shardsShareAQuotaByReports() {
        set(QuotaEntity.of(QuotaEntity.USER, "alice"), QuotaKey.PRODUCER_BYTE_RATE, 100);
        produce(quotas, connection("alice"), 700);
        produce(quotas, connection("alice"), 300);
        assertEquals(List.of(), reports, "not with each request");
        clock.advanceMillis(50);
        timers.expire();
        assertEquals(1, reports.size());
        otherShard.onReport(reports.get(0));
        assertEquals(1_000, produce(otherShard, connection("alice"), 100));
        clock.advanceMillis(50);
        timers.expire();
        assertEquals(1, reports.size(), "nothing new");
    }

    @Test
    void theUsageOfAnotherShardIsMeasuredByTheNewQuota() {
        ForwardedRequest alice = connection("alice");
        set(QuotaEntity.of(QuotaEntity.USER, "alice"), QuotaKey.PRODUCER_BYTE_RATE, 100);
        ForwardedRequest elsewhere = connection("alice");
        produce(otherShard, elsewhere, 1);
        set(QuotaEntity.of(QuotaEntity.USER, "alice"), QuotaKey.PRODUCER_BYTE_RATE, 1_000);
        for (int seconds = 0; seconds < 60; seconds++) {
            assertEquals(0, produce(quotas, alice, 900));
            clock.advanceMillis(1_000);
            timers.expire();
            otherShard.onReport(reports.get(seconds));
        }
        assertEquals(0, produce(otherShard, elsewhere, 1));
    }

    @Test
    void aChangedQuotaAppliesToTheUsageSoFar() {
        ForwardedRequest alice = connection("alice");
        set(QuotaEntity.of(QuotaEntity.USER, "alice"), QuotaKey.PRODUCER_BYTE_RATE, 1_000);
        assertEquals(2_000, produce(quotas, alice, 12_000));
        set(QuotaEntity.of(QuotaEntity.USER, "alice"), QuotaKey.PRODUCER_BYTE_RATE, 500);
        assertEquals(4_000, produce(quotas, alice, 0));
    }

    @Test
    void usageIsRemovedWhenItIsIdle() {
        set(QuotaEntity.of(QuotaEntity.CLIENT_ID, null), QuotaKey.PRODUCER_BYTE_RATE, 1_000);
        ForwardedRequest alice = connection("alice");
        LimitedClient before = quotas.find(request(alice, "app", 1));
        assertEquals(0, produce(quotas, alice, 10_000));
        clock.advanceMillis(30_000);
        timers.expire();
        assertEquals(0, timers.expire(), "nothing left to expire");
        assertEquals(Long.MAX_VALUE, timers.nextDeadlineNanos());
        assertEquals(false, before == quotas.find(request(alice, "app", 1)), "the lookup had the removed usage");
    }

    @Test
    void requestTimeIsThrottledForAWindowAtMost() {
        set(QuotaEntity.of(QuotaEntity.USER, "alice"), QuotaKey.REQUEST_PERCENTAGE, 10);
        RequestContext context = request(connection("alice"), "app", 1);
        LimitedClient alice = quotas.find(context);
        assertEquals(0, alice.charge(context, QuotaClass.REQUEST_TIME, Nanos.ofMillis(1_000)));
        assertEquals(500, alice.charge(context, QuotaClass.REQUEST_TIME, Nanos.ofMillis(50)));
        assertEquals(1_000, alice.charge(context, QuotaClass.REQUEST_TIME, Nanos.ofMillis(5_000)));
    }

    @Test
    void aFetchIsChargedWithItsResponse() {
        set(QuotaEntity.of(QuotaEntity.USER, "alice"), QuotaKey.CONSUMER_BYTE_RATE, 100);
        RequestContext context = request(connection("alice"), "app", 5_000);
        LimitedClient alice = quotas.find(context);
        assertEquals(1_000, alice.maxFetchBytes());
        context.respond(FetchResponse.builder().responses(List.of(FetchResponse.FetchableTopicResponse.builder()
                .topic("t").partitions(List.of(FetchResponse.PartitionData.builder()
                        .records(Payload.of(new BufferSlice(new UnsafeBuffer(new byte[2_000]), 0, 2_000))).build()))
                .build())).build());
        int timeMs = alice.charge(context, QuotaClass.FETCH, 0);
        int overhead = context.response().sizeBytes((short) 9) - 2_000;
        assertEquals(10_000 + 10 * overhead, timeMs);
    }
}
