package dev.seedlog.machine;

/** A request to a replicated machine. */
@FunctionalInterface
public interface Command<T, A> {

    /**
     * Decides on the current state without changing it.
     *
     * @throws RejectedException if the whole command is rejected
     */
    Decision<T, A> decide(DecisionPoint at);

    /** A command that only completes work that was admitted before. No {@link StateBudget} rejects it. */
    @FunctionalInterface
    interface Admitted<T, A> extends Command<T, A> {
    }
}
