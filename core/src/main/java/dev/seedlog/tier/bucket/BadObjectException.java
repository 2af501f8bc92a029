package dev.seedlog.tier.bucket;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.store.StoreError;

/** An object has not the content that was written, or has a format that this version cannot read. */
public final class BadObjectException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isNewer;

    BadObjectException(String reason, boolean isNewer) {
        super(reason);
        this.isNewer = isNewer;
    }

    static BadObjectException damaged(String problem) {
        return new BadObjectException("it is damaged: " + problem, false);
    }

    /** The error for the object at this URL. An object of a newer format is not damaged, and must not be replaced. */
    public StoreError at(String url) {
        return new StoreError(isNewer ? StoreError.Kind.REJECTED : StoreError.Kind.DAMAGED, url,
                requireNonNull(getMessage()));
    }

    /** The same for a read. Two such errors are equal only if their reads have returned the same bytes. */
    public StoreError at(String url, byte[] read) {
        return new BadObjectException(getMessage() + " (read " + read.length + " bytes with CRC32C "
                + Integer.toHexString(ObjectFormat.checksum(read, 0)) + ")", isNewer).at(url);
    }
}
