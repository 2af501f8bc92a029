package dev.seedlog.cli.client;

import static java.util.Objects.requireNonNull;

import dev.seedlog.client.admin.AdminListener;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A handle to an admin call that has been sent. Every method blocks until the call completes.
 *
 * @param <T> the type of the result
 */
public final class Pending<T> {

    private static final String UNCERTAIN = "; the change may have been applied";

    private final ClientSession session;
    private final String action;
    private final boolean isChange;
    private volatile @Nullable Outcome<T> outcome;

    private record Outcome<T>(@Nullable T result, ErrorCode error, @Nullable CommandFailure failure,
            boolean hadNoEffect) {
    }

    Pending(ClientSession session, String action, boolean isChange) {
        this.session = session;
        this.action = action;
        this.isChange = isChange;
    }

    /**
     * The result of a call that has one.
     *
     * @throws CommandFailure if the call failed
     */
    public T get() {
        check();
        return requireNonNull(await().result());
    }

    /**
     * Returns if the call succeeded.
     *
     * @throws CommandFailure if it failed
     */
    public void check() {
        CommandFailure failure = failure();
        if (failure != null) {
            throw failure;
        }
    }

    /** The error of the call, or {@code NONE}. */
    public ErrorCode error() {
        return await().error();
    }

    /** The error of the call as a sentence; null if it succeeded. */
    public @Nullable CommandFailure failure() {
        return await().failure();
    }

    /** Whether the call succeeded. If not, adds its failure to those that a command reports at its end. */
    public boolean succeeds(List<CommandFailure> failures) {
        CommandFailure failure = failure();
        if (failure != null) {
            failures.add(failure);
        }
        return failure == null;
    }

    /** Whether the call failed and certainly changed nothing. */
    public boolean hadNoEffect() {
        return await().hadNoEffect();
    }

    private Outcome<T> await() {
        session.awaitUntil(() -> outcome != null, () -> outcome == null ? "to " + action : null);
        Outcome<T> ended = outcome;
        if (ended == null) {
            throw new CommandFailure(CommandFailure.Kind.INTERRUPTED,
                    "interrupted while waiting to " + action + (isChange ? UNCERTAIN : ""));
        }
        return ended;
    }

    AdminListener<T> listener(SessionProgram clients) {
        return new AdminListener<>() {
            @Override
            public void onDone(@Nullable T result) {
                end(new Outcome<>(result, ErrorCode.NONE, null, false));
            }

            @Override
            public void onFailed(ErrorCode error, @Nullable String message, boolean certain) {
                CommandFailure failure = clients.failure(action, error, message);
                end(new Outcome<>(null, error, certain || !isChange ? failure
                        : new CommandFailure(failure.kind(), failure.getMessage() + UNCERTAIN), certain));
            }
        };
    }

    private void end(Outcome<T> ended) {
        outcome = ended;
        session.signal();
    }
}
