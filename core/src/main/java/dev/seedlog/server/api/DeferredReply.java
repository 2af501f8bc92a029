package dev.seedlog.server.api;

import dev.seedlog.machine.Refusal;
import dev.seedlog.machine.Reply;
import dev.seedlog.request.RequestContext;

/**
 * A reply that a machine may keep for minutes. It lets go of the request when the client disconnects, because the
 * memory of a closed connection is not charged to any account.
 *
 * @param <A> the response's type
 */
final class DeferredReply<A> implements Reply<A> {

    /** Null after the client has disconnected. */
    private Reply<A> reply;

    DeferredReply(RequestContext context, Reply<A> reply) {
        this.reply = reply;
        context.whenAbandoned(() -> this.reply = null);
    }

    @Override
    public void answer(A answer) {
        if (reply != null) {
            reply.answer(answer);
        }
    }

    @Override
    public void refuse(Refusal refusal) {
        if (reply != null) {
            reply.refuse(refusal);
        }
    }
}
