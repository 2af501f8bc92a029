package dev.seedlog.server.pipeline;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.Clock;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.WorkTime;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.quota.ClientQuotas;
import dev.seedlog.server.quota.LimitedClient;
import dev.seedlog.server.quota.QuotaClass;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import org.jspecify.annotations.Nullable;

/**
 * Charges requests to the client's quotas. Above a quota, the response has a throttle time, for which the connection is
 * muted (KIP-219). Requests of clients without quotas pass directly.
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
            } else if (client.admit(context, api.quota().kind())) {
                measure(client, api.quota().kind(), context, () -> requireNonNull(next).handle(context, request));
            } else {
                measure(client, api.quota().kind(), context, () -> respond(context,
                        api.quota().throttled().of(request, context.version(), ErrorCode.REQUEST_TIMED_OUT)));
            }
        };
    }

    /** A producer with acks=0 learns of an error only from the closed connection. */
    private static void respond(RequestContext context, @Nullable WireMessage response) {
        if (response == null) {
            context.disconnect(CloseReason.OVER_LIMIT);
        } else {
            context.respond(response);
        }
    }

    private void measure(LimitedClient client, QuotaClass quota, RequestContext context, Runnable handler) {
        WorkTime time = new WorkTime(clock);
        context.throttledBy(() -> client.charge(context, quota, time.nanos() + context.otherShardsNanos()));
        handler.run();
        time.stop();
    }
}
