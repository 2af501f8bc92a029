package dev.seedlog.specs.broker.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ApiVersionsResponse;
import dev.seedlog.wire.message.GetTelemetrySubscriptionsRequest;
import dev.seedlog.wire.message.GetTelemetrySubscriptionsResponse;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import dev.seedlog.wire.message.PushTelemetryRequest;
import dev.seedlog.wire.message.PushTelemetryResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.telemetry.internals.ClientTelemetryUtils;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Gauge;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Metric;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.MetricsData;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import org.junit.jupiter.api.Test;

/** Clients request their telemetry subscription and push metrics (KIP-714). */
class ClientTelemetryTest extends SingleNodeTest {

    private static final int INTERVAL_MS = 10_000;
    private static final long INTERVAL_NANOS = Nanos.ofMillis(INTERVAL_MS);
    private static final int LARGEST_BYTES = 2_000;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("telemetry.max.bytes", String.valueOf(LARGEST_BYTES));
    }

    private void subscribe(String name, String... settings) {
        List<IncrementalAlterConfigsRequest.AlterableConfig> configs = new ArrayList<>();
        for (int i = 0; i < settings.length; i += 2) {
            configs.add(IncrementalAlterConfigsRequest.AlterableConfig.builder().name(settings[i])
                    .value(settings[i + 1]).build());
        }
        assertEquals(0, client.call(Api.INCREMENTAL_ALTER_CONFIGS, 1, IncrementalAlterConfigsRequest.builder()
                .resources(List.of(IncrementalAlterConfigsRequest.AlterConfigsResource.builder()
                        .resourceType(ConfigResource.CLIENT_METRICS).resourceName(name).configs(configs).build()))
                .build(), IncrementalAlterConfigsResponse::read).responses().get(0).errorCode());
    }

    private static GetTelemetrySubscriptionsResponse ask(WireClient client, String clientId, Uuid instance) {
        client.clientId(clientId).send(Api.GET_TELEMETRY_SUBSCRIPTIONS, 0,
                GetTelemetrySubscriptionsRequest.builder().clientInstanceId(instance).build());
        return client.receive(Api.GET_TELEMETRY_SUBSCRIPTIONS, 0, GetTelemetrySubscriptionsResponse::read);
    }

    /** A client that has a subscription to all metrics. */
    private GetTelemetrySubscriptionsResponse subscribed(WireClient client) {
        subscribe("all", "metrics", "*", "interval.ms", String.valueOf(INTERVAL_MS));
        return ask(client, "app", Uuid.ZERO);
    }

    private static ErrorCode push(WireClient client, GetTelemetrySubscriptionsResponse subscription,
            CompressionType compression, byte[] metrics, boolean terminating) {
        client.clientId("app").send(Api.PUSH_TELEMETRY, 0, PushTelemetryRequest.builder()
                .clientInstanceId(subscription.clientInstanceId()).subscriptionId(subscription.subscriptionId())
                .compressionType(compression.id).metrics(BufferSlice.of(metrics)).terminating(terminating)
                .build());
        return ErrorCode.forCode(client.receive(Api.PUSH_TELEMETRY, 0, PushTelemetryResponse::read).errorCode());
    }

    private static byte[] gauge(String name, double value, CompressionType compression) {
        MetricsData data = MetricsData.newBuilder().addResourceMetrics(ResourceMetrics.newBuilder().addScopeMetrics(
                ScopeMetrics.newBuilder().addMetrics(Metric.newBuilder().setName(name).setGauge(Gauge.newBuilder()
                        .addDataPoints(NumberDataPoint.newBuilder().setAsDouble(value))))))
                .build();
        try {
            ByteBuffer compressed = ClientTelemetryUtils.compress(data, compression);
            byte[] bytes = new byte[compressed.remaining()];
            compressed.get(bytes);
            return bytes;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private List<String> shown(String name) {
        return node.metrics().entrySet().stream().filter(each -> each.getKey().startsWith(name))
                .map(each -> each.getKey().substring(name.length()) + " " + each.getValue()).toList();
    }

    @Test
    void aClientGetsItsSubscriptions() {
        subscribe("apps", "metrics", "org.apache.kafka.producer", "interval.ms", "60000", "match", "client_id=app-.*");
        subscribe("java", "metrics", "org.apache.kafka.consumer", "match",
                "client_software_name=java,client_software_version=4\\..*,client_source_address=.*");
        WireClient client = node.connect();
        client.call(Api.API_VERSIONS, 3, ApiVersionsRequest.builder().clientSoftwareName("java")
                .clientSoftwareVersion("4.3.1").build(), ApiVersionsResponse::read);
        GetTelemetrySubscriptionsResponse both = ask(client, "app-1", Uuid.ZERO);
        assertEquals(List.of("org.apache.kafka.consumer", "org.apache.kafka.producer"), both.requestedMetrics());
        assertEquals(4, both.clientInstanceId().mostSignificantBits() >> 12 & 0xF, "the version of a random UUID");
        assertEquals(60_000, both.pushIntervalMs());
        assertEquals(LARGEST_BYTES, both.telemetryMaxBytes());
        assertEquals(List.of((byte) 4, (byte) 3, (byte) 1, (byte) 2), both.acceptedCompressionTypes());
        GetTelemetrySubscriptionsResponse none = ask(node.connect(), "other", Uuid.ZERO);
        assertEquals(List.of(), none.requestedMetrics());
        assertEquals(300_000, none.pushIntervalMs());
        assertNotEquals(both.clientInstanceId(), none.clientInstanceId());
        assertEquals(none.subscriptionId(), ask(node.connect(), "other", none.clientInstanceId()).subscriptionId(),
                "it is the same after a reconnection");
    }

    @Test
    void pushedMetricsAreShownWithTheirLabels() {
        WireClient client = node.connect();
        GetTelemetrySubscriptionsResponse subscription = subscribed(client);
        double value = 0;
        for (CompressionType compression : CompressionType.values()) {
            value++;
            assertEquals(ErrorCode.NONE, push(client, subscription, compression,
                    gauge("org.apache.kafka.producer.x", value, compression), false), compression.name);
            List<String> all = shown("org_apache_kafka_producer_x");
            assertEquals(1, all.size());
            assertEquals(List.of(true, true, true), List.of(all.get(0).contains("client_id, app, "),
                    all.get(0).contains("client_instance_id, " + subscription.clientInstanceId()),
                    all.get(0).endsWith(" " + value)), all.get(0));
            cluster.runFor(Duration.ofNanos(INTERVAL_NANOS));
        }
        assertEquals(List.of(" 1.0"), shown("kafka.server:type=client-metrics.instance-count"));
        assertEquals(List.of(" 5.0"), shown("kafka.server:type=client-metrics.plugin-export-count"));
    }

    @Test
    void pushesThatAreTooFrequentOrForAnOldSubscriptionAreRejected() {
        WireClient client = node.connect();
        GetTelemetrySubscriptionsResponse old = subscribed(client);
        byte[] metrics = gauge("x", 1, CompressionType.NONE);
        assertEquals(ErrorCode.NONE, push(client, old, CompressionType.NONE, metrics, false));
        assertEquals(ErrorCode.THROTTLING_QUOTA_EXCEEDED, push(client, old, CompressionType.NONE, metrics, false));
        assertEquals(ErrorCode.THROTTLING_QUOTA_EXCEEDED.code(),
                ask(client, "app", old.clientInstanceId()).errorCode());
        subscribe("all", "metrics", "org.apache");
        assertEquals(ErrorCode.UNKNOWN_SUBSCRIPTION_ID, push(client, old, CompressionType.NONE, metrics, false));
        GetTelemetrySubscriptionsResponse changed = ask(client, "app", old.clientInstanceId());
        assertEquals(List.of("org.apache"), changed.requestedMetrics());
        assertEquals(ErrorCode.NONE, push(client, changed, CompressionType.NONE, metrics, false));
        assertEquals(ErrorCode.INVALID_REQUEST, push(client, GetTelemetrySubscriptionsResponse.builder().build(),
                CompressionType.NONE, metrics, false));
        assertEquals(List.of(" 2.0"), shown("kafka.server:type=client-metrics.throttle-count"));
        assertEquals(List.of(" 1.0"),
                shown("kafka.server:type=client-metrics.unknown-subscription-request-count"));
    }

    @Test
    void aPushThatIsTooLargeIsRejected() {
        WireClient client = node.connect();
        GetTelemetrySubscriptionsResponse subscription = subscribed(client);
        assertEquals(ErrorCode.TELEMETRY_TOO_LARGE,
                push(client, subscription, CompressionType.NONE, new byte[LARGEST_BYTES + 1], false));
        cluster.runFor(Duration.ofNanos(INTERVAL_NANOS));
        byte[] bomb = gauge("x".repeat(LARGEST_BYTES), 1, CompressionType.GZIP);
        assertEquals(ErrorCode.TELEMETRY_TOO_LARGE, push(client, subscription, CompressionType.GZIP, bomb, false));
        cluster.runFor(Duration.ofNanos(INTERVAL_NANOS));
        assertEquals(ErrorCode.INVALID_RECORD,
                push(client, subscription, CompressionType.ZSTD, new byte[] {1, 2, 3}, false));
        cluster.runFor(Duration.ofNanos(INTERVAL_NANOS));
        assertEquals(ErrorCode.INVALID_RECORD,
                push(client, subscription, CompressionType.NONE, new byte[] {1, 2, 3}, false));
        assertEquals(List.of(" 4.0"), shown("kafka.server:type=client-metrics.plugin-error-count"));
    }

    @Test
    void metricsDisappearAfterTheirClientDisconnects() {
        WireClient leaves = node.connect();
        WireClient dies = node.connect();
        WireClient stays = node.connect();
        GetTelemetrySubscriptionsResponse first = subscribed(leaves);
        GetTelemetrySubscriptionsResponse second = subscribed(dies);
        GetTelemetrySubscriptionsResponse third = subscribed(stays);
        push(leaves, first, CompressionType.NONE, gauge("leaves", 1, CompressionType.NONE), true);
        push(dies, second, CompressionType.NONE, gauge("dies", 1, CompressionType.NONE), false);
        dies.close();
        for (int i = 0; i < 13; i++) {
            assertFalse(i == 0 && (shown("leaves").isEmpty() || shown("dies").isEmpty()), "they can be scraped");
            push(stays, third, CompressionType.NONE, gauge("stays", i, CompressionType.NONE), false);
            cluster.runFor(Duration.ofNanos(INTERVAL_NANOS));
        }
        assertEquals(List.of(), shown("leaves"));
        assertEquals(List.of(), shown("dies"));
        assertEquals(1, shown("stays").size());
    }
}
