package dev.seedlog.sim.scenario;

import static java.util.Objects.requireNonNullElse;

import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.AdminListener;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.workload.admin.CommandedAdmin;
import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/** Test scenario steps that send admin requests and wait for the results. */
final class ScenarioAdmin {

    private final ScenarioContext context;
    private final @Nullable SimulatedNode pinnedTo;
    private @Nullable CommandedAdmin admin;

    /** Creates a client that only connects to {@code pinnedTo}, unless that is null. */
    ScenarioAdmin(ScenarioContext context, @Nullable SimulatedNode pinnedTo) {
        this.context = context;
        this.pinnedTo = pinnedTo;
    }

    /**
     * The result of a call.
     *
     * @param <T> the type of the result
     */
    static final class Outcome<T> implements AdminListener<T> {
        private boolean over;
        private ErrorCode error = ErrorCode.NONE;
        private String message = "";
        private @Nullable T result;

        @Override
        public void onDone(@Nullable T value) {
            over = true;
            result = value;
        }

        @Override
        public void onFailed(ErrorCode why, @Nullable String text, boolean certain) {
            over = true;
            error = why;
            message = requireNonNullElse(text, why.name());
        }

        String message() {
            return message;
        }

        ErrorCode error() {
            return error;
        }

        @Nullable T result() {
            return result;
        }
    }

    <T> Outcome<T> call(AdminCall<T> call) {
        if (admin == null) {
            admin = new CommandedAdmin(context.workload(), ScenarioContext.calm());
            var client = context.client("admin", admin);
            if (pinnedTo != null) {
                context.pin(client, pinnedTo);
            }
        }
        Outcome<T> outcome = new Outcome<>();
        admin.call(call, outcome);
        context.cluster().awaitUntil("a response to " + call.api(), () -> outcome.over, () -> "none");
        return outcome;
    }

    /** Sends a request that must succeed. */
    void have(String what, AdminCall<?> call) {
        Outcome<?> outcome = call(call);
        if (outcome.error() != ErrorCode.NONE) {
            throw context.cluster().failure(what, outcome.error().name() + " " + outcome.message());
        }
        context.cluster().note(what);
    }
}
