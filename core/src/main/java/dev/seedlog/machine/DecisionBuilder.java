package dev.seedlog.machine;

import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link Decision} (the records and response that a state machine command produces) that also changes
 * in-memory state or responds to earlier, still waiting requests. Nothing takes effect until the records have been
 * appended to the log.
 */
public final class DecisionBuilder<T> {

    private final DecisionPoint at;
    private final List<T> records = new ArrayList<>();
    private final List<Runnable> changes = new ArrayList<>();
    private final List<Runnable> commitActions = new ArrayList<>();
    private final List<Decision.DeferredResponse> responses = new ArrayList<>();
    private boolean needsOneBatch;

    /** An empty decision. */
    public DecisionBuilder(DecisionPoint at) {
        this.at = at;
    }

    /** The time and position of the decision. */
    public DecisionPoint at() {
        return at;
    }

    /** Appends a record. */
    public void append(T record) {
        records.add(record);
    }

    /** The offset after the records that were appended so far. */
    public long endOffset() {
        return at.nextOffset() + records.size();
    }

    /** Makes the decision atomic even if it is built as splittable, because no prefix of its records is valid. */
    public void requireOneBatch() {
        needsOneBatch = true;
    }

    /** Adds a change of volatile state. Changes run in the order in which they were added. */
    public void change(Runnable change) {
        changes.add(change);
    }

    /**
     * Adds a change of volatile state whose size a client decides.
     *
     * @param growth called when the decision is complete, before any change has run
     */
    public void change(Supplier<Growth> growth, Runnable change) {
        changes.add(new Growth.Change(growth, change));
    }

    /**
     * Adds an action to run when all records are committed. It is dropped if the leadership is lost before, so the next
     * leader must be able to derive it from the log.
     */
    public void whenCommitted(Runnable action) {
        commitActions.add(action);
    }

    /** Responds to a deferred request. The type must match its reply. */
    public void respond(long request, Object response) {
        responses.add(new Decision.DeferredResponse(request, response, null));
    }

    /** Rejects a deferred request. */
    public void reject(long request, ErrorCode error) {
        reject(request, Rejection.of(error));
    }

    /** Rejects a deferred request with a message. */
    public void reject(long request, Rejection rejection) {
        responses.add(new Decision.DeferredResponse(request, null, rejection));
    }

    /** Builds a decision with all records in one batch. Without records, the responses are sent immediately. */
    public <A> Decision<T, A> atomic(@Nullable A response) {
        return build(records.isEmpty() ? Decision.Kind.IMMEDIATE : Decision.Kind.ATOMIC, false, response);
    }

    /** Like {@link #atomic}, but a later decision responds to the command's request. */
    public <A> Decision<T, A> deferred() {
        return build(records.isEmpty() ? Decision.Kind.IMMEDIATE : Decision.Kind.ATOMIC, true, null);
    }

    /** Builds a decision with as many batches as needed. Without records it is a read. */
    public <A> Decision<T, A> splittable(@Nullable A response) {
        return build(records.isEmpty() ? Decision.Kind.READ : Decision.Kind.SPLITTABLE, false, response);
    }

    /** Builds a decision without records. The response waits until the state that it was read from is committed. */
    public <A> Decision<T, A> read(A response) {
        return build(Decision.Kind.READ, false, response);
    }

    /** Like {@link #splittable}, for a timer. Without records, deferred responses are sent immediately. */
    public Decision<T, Void> unasked() {
        return build(records.isEmpty() ? Decision.Kind.IMMEDIATE : Decision.Kind.SPLITTABLE, false, null);
    }

    private <A> Decision<T, A> build(Decision.Kind kind, boolean isDeferred, @Nullable A response) {
        return new Decision<>(needsOneBatch && kind == Decision.Kind.SPLITTABLE ? Decision.Kind.ATOMIC : kind,
                List.copyOf(records), List.copyOf(changes), List.copyOf(commitActions),
                List.copyOf(responses), isDeferred, response);
    }
}
