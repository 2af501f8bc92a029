package dev.seedlog.replica.leader;

import static java.util.Objects.requireNonNull;

import dev.seedlog.log.producer.ProducerStateManager;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the checks with the transaction coordinator that a partition belongs to a producer's transaction (KIP-890).
 * There is one entry per producer, kept from a transaction's first batch until its marker. The oldest entries are
 * evicted, because no marker arrives if the coordinator was unavailable and the producer stopped retrying.
 */
final class TransactionVerifications {

    private static final int MAX_VERIFICATIONS = 256;

    private final ProducerStateManager producers;
    /**
     * The verifications by producer id, oldest first. Allocated lazily, because most partitions have no transactions.
     */
    private @Nullable Map<Long, TransactionVerification> byProducer;

    TransactionVerifications(ProducerStateManager producers) {
        this.producers = producers;
    }

    /** The verification that records have to wait for; null if they can be appended immediately. */
    @Nullable TransactionVerification of(long producerId, short producerEpoch, int baseSequence, boolean hasOwnEpoch) {
        if (producers.hasTransaction(producerId, producerEpoch)) {
            // If the first batch's append was deferred, a second batch may be waiting. Later batches must not overtake
            // it.
            TransactionVerification pending = byProducer == null ? null : byProducer.get(producerId);
            return pending != null && pending.isAsked() && pending.producerEpoch() == producerEpoch ? pending : null;
        }
        if (byProducer == null) {
            byProducer = new LinkedHashMap<>();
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
            makeSpace(byProducer);
            known = new TransactionVerification(producerId, producerEpoch, baseSequence, hasOwnEpoch, this::remove);
            byProducer.put(producerId, known);
        }
        known.saw(baseSequence);
        return known;
    }

    /**
     * Evicts the oldest entries. Entries that are waiting for the coordinator stay, so that a burst of producers makes
     * progress.
     */
    private static void makeSpace(Map<Long, TransactionVerification> verifications) {
        while (verifications.size() >= MAX_VERIFICATIONS) {
            TransactionVerification oldest = verifications.values().iterator().next();
            if (oldest.isAsked()) {
                // Move the entry to the end, so that it does not block the eviction of other entries.
                verifications.remove(oldest.producerId());
                verifications.put(oldest.producerId(), oldest);
                return;
            }
            oldest.discard();
        }
    }

    private void remove(TransactionVerification voided) {
        requireNonNull(byProducer).remove(voided.producerId(), voided);
    }

    /** Called when a marker ends a transaction in this partition, even if the log does not know the producer. */
    void onMarker(TransactionMarker marker) {
        TransactionVerification known = byProducer == null ? null : byProducer.get(marker.producerId());
        if (known == null) {
            return;
        }
        if (known.hasOwnEpoch() && !marker.raisesEpoch() && marker.producerEpoch() == known.producerEpoch()) {
            // The client mixes both protocols, so the marker may belong to this transaction or to the previous one.
            known.discard();
        } else {
            known.onTransactionEnded(marker.producerEpoch());
        }
    }
}
