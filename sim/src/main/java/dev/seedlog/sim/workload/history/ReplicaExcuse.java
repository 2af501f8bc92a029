package dev.seedlog.sim.workload.history;

import static dev.seedlog.histories.Excuse.Reason.inherent;
import static dev.seedlog.histories.Excuse.Reason.kafka;
import static dev.seedlog.histories.Excuse.Reason.knownIssue;

import dev.seedlog.histories.Excuse;

/**
 * The exceptions in the checks of logs, of the object store and of needless harm. {@link Recorder#excuses} counts them.
 */
@SuppressWarnings("ImmutableEnumChecker") // The fields are immutable.
public enum ReplicaExcuse implements Excuse {
    BUDGET_EXCEEDED(
            "From the first fault or unclean election that exceeds the fault budget, only [some"
                    + " checks](fault-injection.md#beyond-the-fault-budget) continue.",
            inherent("Coordinators and clients may then see state that is lost later.")),
    UNCLEAN_ELECTION(
            "A run that has exceeded the fault budget may lose the records that an uncleanly elected leader does not"
                    + " have.",
            kafka("Followers truncate their logs to match that leader.")),
    LEADER_LOST_RECORDS(
            "A run that has exceeded the fault budget may lose records in any election after a broker has lost data,"
                    + " if the partition has one replica, or the cluster has no ELR or has Kafka nodes.",
            knownIssue("A power failure can lose recent records")),
    RECOVERED_QUORUM(
            "A run that has exceeded the fault budget may lose records in any election after `seedlog recover`.",
            knownIssue("Disaster recovery can choose a stale log")),
    DISCARDED_RECORDS(
            "Records that an operator has discarded, or deleted with the only replica, may be missing.",
            knownIssue("Corruption of the only copy cannot be repaired")),
    DECLINED_ELECTION(
            "A replica that is elected uncleanly, or whose log is marked as incomplete or unverified, is compared"
                    + " only if it starts to lead.",
            inherent("The election can overtake the report of a loss.")),
    CORRUPT_LEADER(
            "A new leader that is alone in the ISR and has marked its log as corrupt may be missing records before"
                    + " its log end offset until the end of the run.",
            inherent("If every replica is incomplete, the longest log must lead before another replica can copy its"
                    + " end and repair it.")),
    STABLE_OFFSET_OF_CORRUPT_LOG(
            "The last stable offset of a corrupt log may be too low. It may be too high if the batches were corrupt"
                    + " during recovery.",
            inherent("A transaction's marker or its first batch may be among the corrupt batches, which no consumer"
                    + " can read.")),
    CORRUPT_MANIFEST(
            "A former leader may replace a corrupt manifest. In scenarios that corrupt objects, a manifest is not"
                    + " compared with its predecessor.",
            inherent("The leader cannot read the corrupt manifest's epoch, or list lost segments.")),
    DIVERGED_OBJECTS_STAY(
            "After the fault budget was exceeded, objects that no manifest lists may remain in the object store.",
            inherent("They may be the only copy of a former leader's records.")),
    UNREACHABLE_SUCCESSOR(
            "A broker in maintenance may take over from a leader that is active but stalled or unreachable, until the"
                    + " partition changes again.",
            inherent("The other ISR members may be stalled or unreachable too.")),
    LOG_NEVER_CREATED(
            "A broker may report a log as lost if the partition was assigned just before or during its downtime.",
            inherent("The broker cannot tell a directory that it never created from a deleted directory.")),
    HARM_AFTER_FAULT(
            "Between the first fault and the recovery of the cluster, ISR shrinks, fencing, elections, evictions,"
                    + " quarantines and failed requests are only counted.",
            inherent("Almost any fault can cause them, after an unknown delay."));

    private final String description;
    private final Reason reason;

    ReplicaExcuse(String description, Reason reason) {
        this.description = description;
        this.reason = reason;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public Reason reason() {
        return reason;
    }
}
