package dev.seedlog.replica.leader;

import static java.util.Objects.requireNonNull;

import dev.seedlog.log.producer.ProducerStates;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The producers whose next transaction in a partition has to be verified first, or is being verified. */
final class TransactionVerifications {

    private final ProducerStates producers;
    /** Null until the first transaction: most partitions have none. */
    private @Nullable TreeMap<Long, TransactionVerification> byProducer;
    private long markersWithoutProducer;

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
            return new TransactionVerification(producerId, producerEpoch, baseSequence, hasOwnEpoch,
                    watchMarkers(producerId), any -> {});
        }
        if (known == null || known.producerEpoch() < producerEpoch) {
            if (known != null) {
                known.onMarker();
            }
            known = new TransactionVerification(producerId, producerEpoch, baseSequence, hasOwnEpoch,
                    watchMarkers(producerId), this::remove);
            byProducer.put(producerId, known);
        }
        known.saw(baseSequence);
        return known;
    }

    /**
     * Whether a marker of this producer may have been written without its id since this call. That only happens to
     * unknown producers. The markers are counted, because the verification of a deferred batch is no longer in the map.
     */
    private BooleanSupplier watchMarkers(long producerId) {
        long before = markersWithoutProducer;
        boolean wasKnown = producers.isKnown(producerId);
        return () -> markersWithoutProducer != before && !(wasKnown && producers.isKnown(producerId));
    }

    private void remove(TransactionVerification finished) {
        if (requireNonNull(byProducer).get(finished.producerId()) == finished) {
            byProducer.remove(finished.producerId());
        }
    }

    /** A marker of a producer was written. It lacks the id if the log still does not know the producer. */
    void onMarker(long producerId) {
        if (!producers.isKnown(producerId)) {
            markersWithoutProducer++;
        }
        TransactionVerification known = byProducer == null ? null : byProducer.get(producerId);
        if (known != null) {
            known.onMarker();
            if (known.isVoid()) {
                requireNonNull(byProducer).remove(producerId);
            }
        }
    }
}
