package dev.seedlog.machine;

import java.util.Comparator;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link UserBudget}'s state that is kept only while nobody needs its memory, such as the committed
 * offsets that Kafka would have expired. This state counts against no limit, so it never causes a rejection. Instead,
 * each admission states how much of it still fits, and the {@link StateReclaimer} deletes the rest.
 */
public final class ReclaimableState {

    private static final long NO_LIMIT = Long.MAX_VALUE;

    private final TreeSet<Part> oldestFirst =
            new TreeSet<>(Comparator.comparingLong(Part::idleSinceMs).thenComparingLong(Part::sequence));
    private long sequence;
    private long totalBytes;
    /** The size to which the state must shrink; {@link #NO_LIMIT} while nothing needs to be deleted. */
    private long maxBytes = NO_LIMIT;
    private Runnable onExcess = () -> {};

    /**
     * The reclaimable part of one entry, which is deleted as a whole.
     *
     * @param sequence orders the parts of equal age
     */
    record Part(String entryId, long sizeBytes, long idleSinceMs, long sequence) {
    }

    Part add(String entryId, long sizeBytes, long idleSinceMs) {
        Part part = new Part(entryId, sizeBytes, idleSinceMs, sequence++);
        oldestFirst.add(part);
        totalBytes += sizeBytes;
        return part;
    }

    void remove(Part part) {
        oldestFirst.remove(part);
        totalBytes -= part.sizeBytes();
    }

    long totalBytes() {
        return totalBytes;
    }

    /** The oldest part that is younger than {@code previous}, or the oldest of all if {@code previous} is null. */
    @Nullable Part after(@Nullable Part previous) {
        if (previous != null) {
            return oldestFirst.higher(previous);
        }
        return oldestFirst.isEmpty() ? null : oldestFirst.first();
    }

    /** Requests the deletion of the state that exceeds this size. */
    void shrinkTo(long bytes) {
        if (totalBytes > bytes && bytes < maxBytes) {
            maxBytes = bytes;
            onExcess.run();
        }
    }

    boolean hasExcess() {
        return totalBytes > maxBytes;
    }

    /** Ends the request of {@link #shrinkTo}, so that the state may grow again. */
    void onShrunk() {
        maxBytes = NO_LIMIT;
    }

    /** Sets the action that starts the deletion. The action runs during an admission, so it must not change state. */
    void whenExcessive(Runnable action) {
        onExcess = action;
    }
}
