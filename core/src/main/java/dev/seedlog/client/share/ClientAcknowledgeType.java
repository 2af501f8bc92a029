package dev.seedlog.client.share;

/** The decision of a share consumer on an offset. The order is that of the ids in requests. */
public enum ClientAcknowledgeType {
    /** The offset has no record. The consumer sends this by itself. */
    GAP,
    /** The record was processed. */
    ACCEPT,
    /** The record is to be delivered again, unless it has reached the delivery limit. */
    RELEASE,
    /** The record cannot be processed, and is not delivered again. */
    REJECT,
    /** The record is still being processed, so its lock starts again (KIP-1222). */
    RENEW;

    byte id() {
        return (byte) ordinal();
    }
}
