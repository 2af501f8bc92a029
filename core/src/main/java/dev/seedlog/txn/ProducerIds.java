package dev.seedlog.txn;

import dev.seedlog.machine.ProducerIdAndEpoch;

/** Allocates producer ids that are unique in the cluster. */
public interface ProducerIds {

    /**
     * Returns a new id, or {@link ProducerIdAndEpoch#NO_ID} if there is none yet. Then new ones are requested from the
     * controller.
     */
    long next();
}
