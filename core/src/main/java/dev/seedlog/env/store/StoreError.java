package dev.seedlog.env.store;

/**
 * The failure of a request to an {@link ObjectStore}.
 *
 * @param url the affected object or prefix
 * @param reason the cause and any known remedy; never contains secrets
 */
public record StoreError(Kind kind, String url, String reason) {
    /** The kinds of failures. */
    public enum Kind {
        /** The bucket exists, but has no such object, or the upload was aborted. */
        NOT_FOUND,
        /** The condition of a put does not hold, or another put has raced with it. Nothing was written. */
        CONDITION_FAILED,
        /** The object store is throttling requests. This attempt wrote nothing. */
        THROTTLED,
        /** The bucket or directory is missing or full, or the credentials are wrong. This attempt wrote nothing. */
        REJECTED,
        /** No response has arrived, or the object store has failed. A write may take effect nevertheless. */
        UNAVAILABLE,
        /** The content is corrupt. Reported by readers that verify the content, never by the object store. */
        CORRUPT
    }

    @Override
    public String toString() {
        return url + ": " + reason;
    }
}
