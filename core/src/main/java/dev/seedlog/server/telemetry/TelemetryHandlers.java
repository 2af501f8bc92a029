package dev.seedlog.server.telemetry;

import dev.seedlog.server.pipeline.ApiTable;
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
public final class TelemetryHandlers {

    private TelemetryHandlers() {
    }

    /** Adds the rows, which the shard of the client's connection handles. */
    public static void register(ApiTable apis, ClientTelemetry telemetry) {
        apis.serve(Api.GET_TELEMETRY_SUBSCRIPTIONS, GetTelemetrySubscriptionsRequest::read)
                .ownedByAnyShard()
                .needsNoPermission()
                .failsWith((request, version, error) ->
                        GetTelemetrySubscriptionsResponse.builder().errorCode(error.code()).build())
                .handledBy((context, request) -> context.respond(telemetry.subscribe(context, request)));
        apis.serve(Api.PUSH_TELEMETRY, PushTelemetryRequest::read)
                .ownedByAnyShard()
                .needsNoPermission()
                .failsWith((request, version, error) ->
                        PushTelemetryResponse.builder().errorCode(error.code()).build())
                .handledBy((context, request) -> context.respond(PushTelemetryResponse.builder()
                        .errorCode(telemetry.push(context, request).code()).build()));
    }
}
