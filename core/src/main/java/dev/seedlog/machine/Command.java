package dev.seedlog.machine;

import org.jspecify.annotations.Nullable;
/**
 * An operation on a replicated state machine. It reads the current state and returns a {@link Decision}: the records to
 * append to the log and the response to send.
 */
@FunctionalInterface
public interface Command<T, A> {

    /**
     * Computes a decision from the current state, without modifying the state.
     *
     * @throws RejectedException if the entire command is rejected
     */
    Decision<T, A> decide(DecisionPoint at);

    /** The user who pays for the state that this command adds; null if it has none of its own. */
    default @Nullable String user() {
        return null;
    }

    /** This command for a user, as {@code ClientInfo.user()} names it. */
    default Command<T, A> by(@Nullable String user) {
        return new OfUser<>(this, user);
    }

    /** Associates a command with the user who is charged for any state that the command adds. */
    record OfUser<T, A>(Command<T, A> command, @Nullable String user) implements Command<T, A> {
        @Override
        public Decision<T, A> decide(DecisionPoint at) {
            return command.decide(at);
        }
    }

    /** A command that is exempt from {@link StateBudget} limits because it only completes previously admitted work. */
    @FunctionalInterface
    interface Admitted<T, A> extends Command<T, A> {
    }
}
