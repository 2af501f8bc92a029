package dev.seedlog.histories;

/**
 * The producer settings that determine which guarantees the checkers verify. Recorded in the history as a nemesis
 * (non-client) entry before the producer session is used.
 *
 * @param producer the producer session number; see {@link Extras#PRODUCER}
 * @param acks -1 for all, 0 or 1
 * @param idempotent whether brokers drop duplicate batches
 * @param ordered whether the producer's batches are guaranteed to stay in order despite retries
 */
public record ProducerProfile(int producer, int acks, boolean idempotent, boolean ordered) implements OpValue {

    public static final int ACKS_ALL = -1;
}
