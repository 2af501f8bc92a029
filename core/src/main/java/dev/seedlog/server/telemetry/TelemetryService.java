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
 * Handles GetTelemetrySubscriptions and PushTelemetry, both version 0 (KIP-714). As in Kafka, they require no
 * permissions. Kafka advertises these APIs only if a plugin is configured to receive the metrics; in Seedlog, the node
 * itself receives them.
 *
 * <p>Clients are asked for cumulative values instead of deltas, because that is what Prometheus expects. A push that
 * exceeds the maximum push size only after decompression gets TELEMETRY_TOO_LARGE, whereas Kafka returns
 * INVALID_RECORD.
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
