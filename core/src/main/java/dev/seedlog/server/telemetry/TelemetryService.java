package dev.seedlog.server.telemetry;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.service.BrokerService;
import dev.seedlog.server.service.BrokerShard;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.GetTelemetrySubscriptionsRequest;
import dev.seedlog.wire.message.GetTelemetrySubscriptionsResponse;
import dev.seedlog.wire.message.PushTelemetryRequest;
import dev.seedlog.wire.message.PushTelemetryResponse;

/**
 * Handles GetTelemetrySubscriptions 0 and PushTelemetry 0 (KIP-714). As in Kafka, they need no permission. Kafka only
 * lists them in ApiVersions if a plugin receives the metrics; here the node itself does.
 *
 * <p>Clients are asked for totals instead of deltas, because Prometheus expects totals. A push that is too large only
 * after its decompression gets TELEMETRY_TOO_LARGE, in Kafka INVALID_RECORD.
 */
public final class TelemetryService implements BrokerService {

    private final ClientTelemetry telemetry;

    public TelemetryService(BrokerShard shard) {
        telemetry = new ClientTelemetry(shard.env(), shard.metadata(), shard.codecs(),
                shard.node().config().getInt(BrokerConfigKeys.TELEMETRY_MAX_BYTES));
    }

    @Override
    public void register(ApiTable apis) {
        apis.serve(Api.GET_TELEMETRY_SUBSCRIPTIONS, GetTelemetrySubscriptionsRequest::read)
                .ownedByAnyShard()
                .needsNoPermission()
                .failsWithErrorCode(GetTelemetrySubscriptionsResponse::ofError)
                .handledBy((context, request) -> context.respond(telemetry.subscribe(context, request)));
        apis.serve(Api.PUSH_TELEMETRY, PushTelemetryRequest::read)
                .ownedByAnyShard()
                .needsNoPermission()
                .failsWithErrorCode(PushTelemetryResponse::ofError)
                .handledBy((context, request) -> context.respond(PushTelemetryResponse.builder()
                        .errorCode(telemetry.push(context, request).code()).build()));
    }

    @Override
    public void report(MetricReport report) {
        telemetry.report(report);
    }
}
