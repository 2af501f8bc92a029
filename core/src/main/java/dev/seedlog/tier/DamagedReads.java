package dev.seedlog.tier;

import dev.seedlog.env.store.StoreError;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a damaged object from responses that were damaged on their way. Only a damaged object returns the same
 * wrong bytes each time, and the error of a read names their size and checksum.
 */
final class DamagedReads {

    private static final int READS_UNTIL_CERTAIN = 3;

    private @Nullable StoreError last;
    private int count;

    /** Counts a failed read. Returns whether the object is certainly damaged or missing. */
    boolean confirms(StoreError error) {
        count = error.equals(last) ? count + 1 : 1;
        last = error;
        return count >= READS_UNTIL_CERTAIN
                && (error.kind() == StoreError.Kind.DAMAGED || error.kind() == StoreError.Kind.NOT_FOUND);
    }

    void clear() {
        last = null;
    }
}
