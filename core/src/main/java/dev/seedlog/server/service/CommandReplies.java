package dev.seedlog.server.service;

import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.WireMessage;
import java.util.function.Function;

/**
 * Sends the result of an operation on a replicated state machine, such as a coordinator, to the client as the response.
 */
public final class CommandReplies {

    private CommandReplies() {
    }

    /**
     * A guarded reply that responds to a request.
     *
     * @param onRejection creates the response for an error
     */
    public static <A extends WireMessage> Reply<A> of(RequestContext context, Function<Rejection, A> onRejection) {
        return context.guard(new Reply<>() {
            @Override
            public void respond(A response) {
                context.respond(response);
            }

            @Override
            public void reject(Rejection rejection) {
                context.respond(onRejection.apply(rejection));
            }
        });
    }
}
