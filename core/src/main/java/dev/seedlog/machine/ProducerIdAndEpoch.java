package dev.seedlog.machine;

import dev.seedlog.wire.ErrorCode;

/**
 * A producer id and epoch, which together identify the transaction that a producer's records belong to (KIP-98). The id
 * alone is not enough, because a fenced producer has the same id as its successor.
 *
 * @param id the producer id
 * @param epoch bumped when a new producer takes over the id and, with transaction version 2, after every transaction
 *     (KIP-890)
 */
public record ProducerIdAndEpoch(long id, short epoch) {

    /** Stands for no producer id. */
    public static final long NO_ID = -1;
    /** The last epoch for clients. The one above it is reserved to fence the last client. */
    public static final short LAST_EPOCH = Short.MAX_VALUE - 1;

    /** Whether clients cannot get a higher epoch of this id. */
    public boolean isExhausted() {
        return epoch >= LAST_EPOCH;
    }

    /** The producer that fences this one. */
    public ProducerIdAndEpoch next() {
        return new ProducerIdAndEpoch(id, (short) Math.min(Short.MAX_VALUE, epoch + 1));
    }

    /**
     * Checks that a request comes from this producer.
     *
     * @throws RejectedException with INVALID_PRODUCER_ID_MAPPING or PRODUCER_FENCED if it does not
     */
    public void require(ProducerIdAndEpoch requesting) {
        if (id != requesting.id) {
            throw new RejectedException(ErrorCode.INVALID_PRODUCER_ID_MAPPING, null);
        }
        if (epoch != requesting.epoch) {
            throw new RejectedException(ErrorCode.PRODUCER_FENCED, null);
        }
    }

    @Override
    public String toString() {
        return "producer " + id + " epoch " + epoch;
    }
}
