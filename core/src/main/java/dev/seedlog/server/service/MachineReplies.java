package dev.seedlog.server.service;

import dev.seedlog.machine.Refusal;
import dev.seedlog.machine.Reply;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.WireMessage;
import java.util.function.Function;

/** Sends the result of a machine's command as the response. */
public final class MachineReplies {

    private MachineReplies() {
    }

    /**
     * A guarded reply that responds to a request.
     *
     * @param onRefusal creates the response for an error
     */
    public static <A extends WireMessage> Reply<A> of(RequestContext context, Function<Refusal, A> onRefusal) {
        return context.guard(new Reply<>() {
            @Override
            public void answer(A answer) {
                context.respond(answer);
            }

            @Override
            public void refuse(Refusal refusal) {
                context.respond(onRefusal.apply(refusal));
            }
        });
    }
}
