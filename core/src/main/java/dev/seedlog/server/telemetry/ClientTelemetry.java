package dev.seedlog.server.telemetry;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.controller.call.RandomUuids;
import dev.seedlog.env.Clock;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.record.BatchError;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.PayloadDecompressor;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestOrigin;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.message.GetTelemetrySubscriptionsRequest;
import dev.seedlog.wire.message.GetTelemetrySubscriptionsResponse;
import dev.seedlog.wire.message.PushTelemetryRequest;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Manages telemetry subscriptions and pushed metrics for the clients connected to a shard (KIP-714). */
public final class ClientTelemetry {

    static final long CHECK_NANOS = Nanos.ofSeconds(60);
    private static final Logger LOG = LoggerFactory.getLogger(ClientTelemetry.class);
    private static final int MAX_CLIENTS = 16_384;
    private static final List<Byte> COMPRESSIONS = List.of((byte) Compression.ZSTD.id(), (byte) Compression.LZ4.id(),
            (byte) Compression.GZIP.id(), (byte) Compression.SNAPPY.id());

    private final Clock clock;
    private final RandomSource random;
    private final Timer check;
    private final MetricsSubscriptions subscriptions;
    private final PayloadDecompressor decompressor;
    private final int largestBytes;
    private final ShownMetrics shown;
    private final TelemetryCounts counts;
    /** The client with the oldest request comes first. */
    private final Map<Uuid, TelemetryClient> clients = new LinkedHashMap<>();

    /**
     * Starts without clients.
     *
     * @param largestBytes the limit for a push, compressed and decompressed
     */
    public ClientTelemetry(ShardEnv env, MetadataView metadata, Codecs codecs, int largestBytes) {
        this.clock = env.clock();
        this.counts = new TelemetryCounts(clock::nanoTime);
        this.random = env.random().fork("client telemetry");
        this.check = env.timers().create("client telemetry", this::removeExpired);
        this.subscriptions = new MetricsSubscriptions(metadata);
        this.decompressor = new PayloadDecompressor(codecs);
        this.largestBytes = largestBytes;
        this.shown = new ShownMetrics(env.shards().count());
    }

    /** Tells a client which metrics to push. A client without an id gets one. */
    public GetTelemetrySubscriptionsResponse subscribe(RequestContext context,
            GetTelemetrySubscriptionsRequest request) {
        Uuid id = request.clientInstanceId().isZero() ? RandomUuids.generate(random) : request.clientInstanceId();
        TelemetryClient client = client(id, context);
        ErrorCode error = client.ask(nowMs());
        if (error != ErrorCode.NONE) {
            counts.add(error);
            return GetTelemetrySubscriptionsResponse.ofError(error);
        }
        if (client.subscription().metrics().isEmpty()) {
            // It no longer pushes, so its last values would stay.
            shown.remove(id);
        }
        return GetTelemetrySubscriptionsResponse.builder().clientInstanceId(id)
                .subscriptionId(client.subscription().id()).requestedMetrics(client.subscription().metrics())
                .acceptedCompressionTypes(COMPRESSIONS).pushIntervalMs(client.subscription().intervalMs())
                // Prometheus expects totals.
                .telemetryMaxBytes(largestBytes).deltaTemporality(false).build();
    }

    /** Shows the metrics of a client instead of those that it pushed before. */
    public ErrorCode push(RequestContext context, PushTelemetryRequest request) {
        Uuid id = request.clientInstanceId();
        if (id.isZero() || id.equals(Uuid.METADATA_TOPIC_ID)) {
            return ErrorCode.INVALID_REQUEST;
        }
        ErrorCode error = client(id, context).push(request, nowMs(), largestBytes);
        if (error == ErrorCode.NONE && request.metrics().lengthBytes() > 0) {
            error = show(id, context, request);
        }
        counts.add(error);
        return error;
    }

    private ErrorCode show(Uuid id, RequestContext context, PushTelemetryRequest request) {
        try {
            BufferSlice payload = decompressor.decompress(Compression.forId(request.compressionType()),
                    request.metrics(), largestBytes);
            shown.replace(id, ClientAttributes.labels(id, context), payload, clock.nanoTime());
            return ErrorCode.NONE;
        } catch (BadBatchException e) {
            LOG.debug("Rejected telemetry from client {}: {}", id, e.getMessage());
            // telemetry.max.bytes limits a push.
            return e.error() == BatchError.TOO_LARGE ? ErrorCode.TELEMETRY_TOO_LARGE : ErrorCode.INVALID_RECORD;
        } catch (WireFormatException e) {
            LOG.debug("Rejected telemetry from client {}: {}", id, e.getMessage());
            return ErrorCode.INVALID_RECORD;
        }
    }

    private TelemetryClient client(Uuid id, RequestContext context) {
        int version = subscriptions.version();
        RequestOrigin.Presence connection = context.connection().presence();
        TelemetryClient client = clients.remove(id);
        if (client == null || !client.isCurrent(connection, version)) {
            client = new TelemetryClient(connection, subscriptions.of(ClientAttributes.of(id, context)),
                    version, nowMs());
        }
        if (clients.size() == MAX_CLIENTS) {
            Uuid oldest = clients.keySet().iterator().next();
            clients.remove(oldest);
            shown.remove(oldest);
        }
        clients.put(id, client);
        if (!check.armed()) {
            check.startIn(CHECK_NANOS);
        }
        return client;
    }

    private void removeExpired() {
        long nowMs = nowMs();
        for (Iterator<Map.Entry<Uuid, TelemetryClient>> all = clients.entrySet().iterator(); all.hasNext();) {
            Map.Entry<Uuid, TelemetryClient> each = all.next();
            if (each.getValue().isExpired(nowMs)) {
                shown.remove(each.getKey());
                all.remove();
            }
        }
        shown.logLeftOut();
        if (!clients.isEmpty()) {
            check.startIn(CHECK_NANOS);
        }
    }

    private long nowMs() {
        return clock.nanoTime() / Nanos.ofMillis(1);
    }

    /** Reports the metrics of the clients, and how many clients there are. */
    public void report(MetricReport report) {
        counts.report(clients.size(), report);
        shown.report(report);
    }
}
