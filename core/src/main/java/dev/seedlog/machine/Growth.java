package dev.seedlog.machine;

import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The amount of heap memory that one command adds to a coordinator's state.
 *
 * @param entryId the group id or transactional id that changes, or null; a command grows at most one such entry
 * @param bytes the estimated growth; never negative, so that repeating a deletion cannot earn more capacity than the
 *     deletion actually frees
 * @param isNewEntry whether the command creates a group, a committed offset or a transactional id, as opposed to only
 *     updating existing state
 */
public record Growth(@Nullable String entryId, long bytes, boolean isNewEntry) {
    /** The state does not grow. */
    public static final Growth NONE = new Growth(null, 0, false);

    /** The growth if an entry gets another size. The size of an absent entry is 0. */
    public static Growth between(String entryId, long beforeBytes, long afterBytes) {
        return new Growth(entryId, Math.max(0, afterBytes - beforeBytes), beforeBytes == 0 && afterBytes > 0);
    }

    /** The growth of all records and volatile changes of a decision. */
    public static <T> Growth of(Decision<T, ?> decision, Function<T, Growth> ofRecord) {
        Growth sum = NONE;
        for (T record : decision.records()) {
            sum = sum.plus(ofRecord.apply(record));
        }
        for (Runnable change : decision.changes()) {
            sum = change instanceof Change sized ? sum.plus(sized.growth.get()) : sum;
        }
        return sum;
    }

    /** The sum of both. */
    public Growth plus(Growth other) {
        if (other.bytes == 0) {
            return entryId == null ? other : this;
        }
        return new Growth(other.entryId, bytes + other.bytes, isNewEntry || other.isNewEntry);
    }

    /** A change to volatile state, together with an estimate of the memory that the change adds. */
    record Change(Supplier<Growth> growth, Runnable change) implements Runnable {
        @Override
        public void run() {
            change.run();
        }
    }
}
