package dev.seedlog.sim.driver;

import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.client.admin.AdminListener;
import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/** Passes the result of an admin call from the client thread to the test thread. */
public final class PendingAdminCall<T> implements AdminListener<T> {

    private final AdminCall<T> call;
    private volatile @Nullable AdminResult<T> result;

    /** Describes a call that has not been sent yet. */
    public PendingAdminCall(AdminCall<T> call) {
        this.call = call;
    }

    /** Sends the call. Must be called on the client's event loop. */
    public void sendWith(AdminClient admin) {
        admin.call(call, this);
    }

    /** The result, or null while the call is in progress. */
    public @Nullable AdminResult<T> result() {
        return result;
    }

    @Override
    public void onDone(@Nullable T value) {
        result = new AdminResult<>(ErrorCode.NONE, null, value, true);
    }

    @Override
    public void onFailed(ErrorCode error, @Nullable String message, boolean certain) {
        result = new AdminResult<>(error, message, null, certain);
    }
}
