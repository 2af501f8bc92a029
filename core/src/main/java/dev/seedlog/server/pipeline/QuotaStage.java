package dev.seedlog.server.pipeline;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.Clock;
import dev.seedlog.env.WorkTime;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.quota.ClientQuotas;
import dev.seedlog.server.quota.LimitedClient;
import dev.seedlog.server.quota.QuotaClass;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import org.jspecify.annotations.Nullable;

/**
 * Enforces client quotas. When a client exceeds a quota, the response carries a throttle time and the connection is
 * muted for that long (KIP-219). Requests from clients without quotas pass straight through.
 *
 * <p>Muting a connection does not throttle a client that keeps opening new connections. When a client is far over its
 * quota, its fetches therefore return no records, as in Kafka, and its produce requests are delayed. Produce requests
 * are not rejected, because later requests could then overtake the rejected request.
 */
public final class QuotaStage implements RequestStage {

    private final ClientQuotas quotas;
    private final Clock clock;

    /** Charges these quotas. */
    public QuotaStage(ClientQuotas quotas, Clock clock) {
        this.quotas = quotas;
        this.clock = clock;
    }

    @Override
    public <Q extends WireMessage> @Nullable RequestHandler<Q> before(ApiDefinition<Q> api,
            @Nullable RequestHandler<Q> next) {
        if (quotas == ClientQuotas.NONE || api.quota().kind() == QuotaClass.EXEMPT) {
            return next;
        }
        return (context, request) -> {
            LimitedClient client = api.quota().exempt().test(context.client(), request) ? null : quotas.find(context);
            if (client == null) {
                requireNonNull(next).handle(context, request);
            } else if (request instanceof FetchRequest fetch && client.isFetchExhausted()) {
                // The client of a session opens it again, because this request has not changed it.
                measure(client, api.quota().kind(), context, () -> context.respond(FetchResponse.ofError(
                        fetch.sessionEpoch() > 0 ? ErrorCode.INVALID_FETCH_SESSION_EPOCH : ErrorCode.NONE)));
            } else {
                int waitMs = api.quota().kind() == QuotaClass.PRODUCE ? client.admitProduce(context.requestBytes()) : 0;
                if (waitMs > 0) {
                    context.connection().postpone(context, waitMs);
                } else {
                    measure(client, api.quota().kind(), context, () -> requireNonNull(next).handle(context, request));
                }
            }
        };
    }

    private void measure(LimitedClient client, QuotaClass quota, RequestContext context, Runnable handler) {
        WorkTime time = new WorkTime(clock);
        context.throttledBy(() -> client.charge(context, quota, time.nanos() + context.otherShardsNanos()));
        handler.run();
        time.stop();
    }
}
