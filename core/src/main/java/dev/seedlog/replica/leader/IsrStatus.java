package dev.seedlog.replica.leader;

/**
 * A leader's ISR and replica counts, for metrics.
 *
 * @param members the size of the committed ISR
 * @param replicas the number of replicas, without those that a reassignment adds
 * @param minimum {@code min.insync.replicas}, at most the number of replicas
 * @param isReassigned whether a reassignment is in progress
 */
public record IsrStatus(int members, int replicas, int minimum, boolean isReassigned) {

    /** Whether a replica is not in sync. */
    public boolean isUnderReplicated() {
        return members < replicas;
    }

    /** Whether producers with acks=all get errors. */
    public boolean isUnderMinIsr() {
        return members < minimum;
    }

    /** Whether the ISR is at its minimum size, so that losing another member would make acks=all requests fail. */
    public boolean isAtMinIsr() {
        return members == minimum;
    }
}
