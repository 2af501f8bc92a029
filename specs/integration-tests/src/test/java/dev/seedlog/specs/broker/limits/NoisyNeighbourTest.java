package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.simworld.LogObserver;
import dev.seedlog.simworld.engine.SimOptions;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.AlterClientQuotasRequest;
import dev.seedlog.wire.message.AlterClientQuotasResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A quota keeps a client with a high load from delaying the others. The node needs some time for each received byte.
 */
@Tag("slow")
class NoisyNeighbourTest extends SingleNodeTest {

    private static final long SECOND = 1_000_000_000L;
    private static final long SERVICE_NANOS_PER_BYTE = 50;
    private static final long PAUSE_NANOS = 5_000_000;
    private static final int SAMPLES = 400;
    private static final int PERCENT = 99;
    private static final int WILD_IN_FLIGHT = 20;
    private static final int WILD_RECORDS = 1_000;
    private static final double RATE = 50_000;

    private WireClient wild;
    private long wildBytes;
    private int wildInFlight;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("quota.window.num", "2")
                .options(SimOptions.calm().withServiceNanosPerByte(SERVICE_NANOS_PER_BYTE));
    }

    @Test
    void aQuotaProtectsOtherClientsFromABusyOne() {
        createTopic("t", 1);
        // The oracle would read the whole segment after each commit.
        cluster.world().probes().observeLogs(LogObserver.NONE);
        long alone = p99();
        wild = node.connect();
        long unlimited = p99();
        assertTrue(unlimited > 2 * alone, () -> "the node is not busy: " + alone + " ns, then " + unlimited + " ns");
        limit();
        p99();
        long bytesBefore = wildBytes;
        long beginNanos = cluster.nowNanos();
        long limited = p99();
        assertTrue(4 * limited <= 5 * alone, () -> alone + " ns alone, " + limited + " ns beside a throttled client");
        for (int i = 0; i < 10; i++) {
            p99();
        }
        double seconds = (cluster.nowNanos() - beginNanos) / (double) SECOND;
        long used = wildBytes - bytesBefore;
        int burst = WILD_IN_FLIGHT * request(WILD_RECORDS).sizeBytes((short) DataPath.PRODUCE_VERSION);
        assertTrue(used > 0 && used <= RATE * (seconds + 1) + burst, () -> used + " bytes in " + seconds + " s");
    }

    /** The 99th percentile of the response times of the client with a low load. */
    private long p99() {
        long[] nanos = new long[SAMPLES];
        for (int i = 0; i < SAMPLES; i++) {
            goWild();
            long sent = cluster.nowNanos();
            client.call(Api.PRODUCE, DataPath.PRODUCE_VERSION, request(1), ProduceResponse::read);
            nanos[i] = cluster.nowNanos() - sent;
            cluster.runFor(Duration.ofNanos(PAUSE_NANOS));
        }
        Arrays.sort(nanos);
        return nanos[SAMPLES * PERCENT / 100];
    }

    /** Starts the high load: a constant number of requests in flight. */
    private void goWild() {
        while (wild != null && wild.hasResponse()) {
            wild.receiveFrame();
            wildInFlight--;
            wildBytes += request(WILD_RECORDS).sizeBytes((short) DataPath.PRODUCE_VERSION);
        }
        for (; wild != null && wildInFlight < WILD_IN_FLIGHT; wildInFlight++) {
            wild.clientId("wild").send(Api.PRODUCE, DataPath.PRODUCE_VERSION, request(WILD_RECORDS));
        }
    }

    private static ProduceRequest request(int records) {
        return DataPath.produceRequest("t", Uuid.ZERO, 0, DataPath.ALL, DataPath.batch(records));
    }

    private void limit() {
        AlterClientQuotasResponse response = client.call(Api.ALTER_CLIENT_QUOTAS, 1,
                AlterClientQuotasRequest.builder().entries(List.of(AlterClientQuotasRequest.EntryData.builder()
                        .entity(List.of(AlterClientQuotasRequest.EntityData.builder().entityType("client-id")
                                .entityName("wild").build()))
                        .ops(List.of(AlterClientQuotasRequest.OpData.builder().key("producer_byte_rate").value(RATE)
                                .build()))
                        .build())).build(),
                AlterClientQuotasResponse::read);
        assertTrue(response.entries().get(0).errorCode() == 0, response::toString);
    }
}
