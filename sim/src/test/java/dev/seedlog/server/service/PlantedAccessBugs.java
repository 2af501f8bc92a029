package dev.seedlog.server.service;

import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.pipeline.FailureResponse;
import dev.seedlog.server.pipeline.PartialRequest;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import net.bytebuddy.asm.Advice;

/** The planted bugs of permissions. They are in this package because one of them is called by its filters. */
public final class PlantedAccessBugs {

    private PlantedAccessBugs() {
    }

    /** Adds READ to the permitted operations if they include DESCRIBE. */
    public static final class DescribeImpliesRead {
        private DescribeImpliesRead() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) int operations) {
            operations |= (operations & 1 << 8) == 0 ? 0 : 1 << 3;
        }
    }

    /** Processes a denied request before it responds with the error. */
    public static final class DeniedButDone {
        private DeniedButDone() {
        }

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static <Q extends WireMessage> boolean enter(
                @Advice.This ItemFilter<Q, ?, ?, ?> filter, @Advice.Argument(0) RequestContext context,
                @Advice.Argument(1) Q request, @Advice.Argument(2) ClientAccess access,
                @Advice.Argument(3) RequestHandler<Q> next, @Advice.Argument(4) FailureResponse<Q> failure) {
            return processDenied(filter, context, request, access, next, failure);
        }
    }

    static <Q extends WireMessage, I> boolean processDenied(
            ItemFilter<Q, I, ?, ?> filter, RequestContext context, Q request, ClientAccess access,
            RequestHandler<Q> next, FailureResponse<Q> failure) {
        for (I item : filter.items().apply(request)) {
            ErrorCode error = filter.check().errorOf(access, request, item);
            if (error != ErrorCode.NONE) {
                PartialRequest.handle(context, request, next,
                        response -> failure.of(request, context.version(), error));
                return true;
            }
        }
        return false;
    }
}
