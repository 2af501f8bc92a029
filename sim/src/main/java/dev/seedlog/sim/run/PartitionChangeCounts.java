package dev.seedlog.sim.run;

import dev.seedlog.metadata.LeaderRecoveryState;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.sim.cluster.ChangedPartition;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.report.Totals.Count;

/** Counts reassignments, and elections that choose a leader outside the ISR. */
final class PartitionChangeCounts {

    private final Totals totals;

    PartitionChangeCounts(Totals totals) {
        this.totals = totals;
    }

    /** Compares two images of the metadata. */
    void look(MetadataImage before, MetadataImage after) {
        ChangedPartition.forEach(before, after, partition -> count(partition.was(), partition.is()));
    }

    private void count(PartitionImage was, PartitionImage is) {
        // A cancelled reassignment keeps the replicas that were to be removed.
        if (was.assignment().isChanging() && !is.assignment().isChanging()
                && is.replicas().containsAll(was.assignment().adding())) {
            totals.add(Count.REASSIGNED, 1);
        }
        if (is.recovery() == LeaderRecoveryState.RECOVERING && was.recovery() != is.recovery()) {
            totals.add(Count.UNCLEAN_ELECTIONS, 1);
        }
        if (was.isr().isEmpty() && was.elr().containsInt(is.leader())) {
            totals.add(Count.ELIGIBLE_ELECTED, 1);
        }
        if (was.isr().isEmpty() && was.elr().isEmpty() && was.lastKnownElr().containsInt(is.leader())) {
            totals.add(Count.LAST_LEADERS_ELECTED, 1);
        }
    }
}
