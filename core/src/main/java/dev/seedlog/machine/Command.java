package dev.seedlog.machine;

import org.jspecify.annotations.Nullable;
/** A request to a replicated machine. */
@FunctionalInterface
public interface Command<T, A> {

    /**
     * Decides on the current state without changing it.
     *
     * @throws RejectedException if the whole command is rejected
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

    /** A command with its user. */
    record OfUser<T, A>(Command<T, A> command, @Nullable String user) implements Command<T, A> {
        @Override
        public Decision<T, A> decide(DecisionPoint at) {
            return command.decide(at);
        }
    }

    /** A command that only completes work that was admitted before. No {@link StateBudget} rejects it. */
    @FunctionalInterface
    interface Admitted<T, A> extends Command<T, A> {
    }
}
