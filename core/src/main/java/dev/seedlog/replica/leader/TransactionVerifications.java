package dev.seedlog.replica.leader;

import static java.util.Objects.requireNonNull;

import dev.seedlog.log.producer.ProducerStates;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The verifications of a partition, one for each producer, each from the first batch of a transaction to its marker.
 */
final class TransactionVerifications {

    private final ProducerStates producers;
    /** Null until the first transaction: most partitions have none. */
    private @Nullable TreeMap<Long, TransactionVerification> byProducer;

    TransactionVerifications(ProducerStates producers) {
        this.producers = producers;
    }

    /** The verification that records have to wait for; null if their transaction has begun in this partition. */
    @Nullable TransactionVerification of(long producerId, short producerEpoch, int baseSequence, boolean hasOwnEpoch) {
        if (producers.hasTransaction(producerId, producerEpoch)) {
            return null;
        }
        if (byProducer == null) {
            byProducer = new TreeMap<>();
        }
        TransactionVerification known = byProducer.get(producerId);
        if (known != null && known.producerEpoch() > producerEpoch) {
            // A late batch of a fenced epoch. The coordinator rejects it.
            return new TransactionVerification(producerId, producerEpoch, baseSequence, hasOwnEpoch, any -> {});
        }
        if (known == null || known.producerEpoch() < producerEpoch) {
            if (known != null) {
                known.onTransactionEnded(producerEpoch);
            }
            known = new TransactionVerification(producerId, producerEpoch, baseSequence, hasOwnEpoch, this::remove);
            byProducer.put(producerId, known);
        }
        known.saw(baseSequence);
        return known;
    }

    private void remove(TransactionVerification voided) {
        requireNonNull(byProducer).remove(voided.producerId(), voided);
    }

    /** The transaction of a marker has ended in this partition, whether or not the log knows its producer. */
    void onMarker(TransactionMarker marker) {
        TransactionVerification known = byProducer == null ? null : byProducer.get(marker.producerId());
        if (known != null) {
            known.onTransactionEnded(marker.producerEpoch());
        }
    }
}
