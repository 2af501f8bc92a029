package dev.seedlog.server.api;

import dev.seedlog.machine.Refusal;
import dev.seedlog.machine.Reply;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.WireMessage;
import java.util.function.Function;

/**
 * Sends the result of a machine's command as the response.
 *
 * @param context the request
 * @param onRefusal creates the response for an error
 * @param <A> the response's type
 */
record MachineReplies<A extends WireMessage>(RequestContext context, Function<Refusal, A> onRefusal)
        implements Reply<A> {

    @Override
    public void answer(A answer) {
        context.resume(() -> context.respond(answer));
    }

    @Override
    public void refuse(Refusal refusal) {
        context.resume(() -> context.respond(onRefusal.apply(refusal)));
    }
}
