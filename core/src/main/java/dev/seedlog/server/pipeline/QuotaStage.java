package dev.seedlog.server.pipeline;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.Clock;
import dev.seedlog.env.WorkTime;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.quota.ClientQuotas;
import dev.seedlog.server.quota.LimitedClient;
import dev.seedlog.server.quota.QuotaClass;
import dev.seedlog.wire.WireMessage;
import org.jspecify.annotations.Nullable;

/**
 * Charges completed requests to the client's quotas, but not those whose client has disconnected. Above a quota, the
 * response has a throttle time, for which the connection is muted (KIP-219). Requests of clients without quotas pass
 * directly.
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
            LimitedClient client = api.quota().exempt().test(request) ? null : quotas.find(context);
            if (client == null) {
                requireNonNull(next).handle(context, request);
            } else {
                measure(client, api.quota().kind(), context, () -> requireNonNull(next).handle(context, request));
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
