package dev.seedlog.real.network;

import dev.seedlog.env.CloseReason;
import org.jspecify.annotations.Nullable;

/** Thrown when a file region cannot be sent. The response is then incomplete, so the connection must be closed. */
final class RegionFailure extends Exception {

    private static final long serialVersionUID = 1L;

    private final CloseReason reason;

    RegionFailure(CloseReason reason, @Nullable Throwable cause) {
        super(reason.name(), cause);
        this.reason = reason;
    }

    CloseReason reason() {
        return reason;
    }
}
