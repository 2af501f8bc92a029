package dev.seedlog.share;

import org.jspecify.annotations.Nullable;

/** How a share group member acknowledges a record. The ordinals match the ids used in requests. */
public enum AcknowledgeType {
    /** The member found no record at the offset. */
    GAP,
    /** The member has processed the record. */
    ACCEPT,
    /** The record may be delivered again. */
    RELEASE,
    /** The record cannot be processed. */
    REJECT,
    /** The member needs more time (KIP-1222). */
    RENEW;

    private static final AcknowledgeType[] ALL = values();

    /** The type with a number; null if there is none. */
    public static @Nullable AcknowledgeType forId(byte id) {
        return id >= 0 && id < ALL.length ? ALL[id] : null;
    }
}
