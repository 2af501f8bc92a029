package dev.seedlog.client.produce;

/**
 * The producer id and epoch of a batch. Sequence numbers are counted within a session.
 *
 * @param producerId the producer id; -1 without idempotence
 * @param epoch the producer epoch
 */
public record ProducerSession(long producerId, short epoch) {

    /** The session of a producer without idempotence. */
    public static final ProducerSession NONE = new ProducerSession(-1, (short) -1);
}
