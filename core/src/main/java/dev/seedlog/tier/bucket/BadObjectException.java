package dev.seedlog.tier.bucket;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.store.StoreError;

/** Thrown when an object read from the object store is corrupt, or has a format that this release cannot read. */
public final class BadObjectException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isNewer;

    BadObjectException(String reason, boolean isNewer) {
        super(reason);
        this.isNewer = isNewer;
    }

    static BadObjectException corrupted(String problem) {
        return new BadObjectException("it is corrupt: " + problem, false);
    }

    /**
     * Converts this exception to an error for the object at the given URL. An object in a newer format is not reported
     * as corrupt, because it must not be replaced.
     */
    public StoreError at(String url) {
        return new StoreError(isNewer ? StoreError.Kind.REJECTED : StoreError.Kind.CORRUPT, url,
                requireNonNull(getMessage()));
    }

    /**
     * Like {@link #at(String)}, but includes the size and checksum of the bytes read. Comparing two such errors shows
     * whether both reads returned the same bytes.
     */
    public StoreError at(String url, byte[] read) {
        return new BadObjectException(getMessage() + " (read " + read.length + " bytes with CRC32C "
                + Integer.toHexString(ObjectFormat.checksum(read, 0)) + ")", isNewer).at(url);
    }
}
