package dev.seedlog.sim.plan;

import static dev.seedlog.histories.Excuse.Reason.inherent;
import static dev.seedlog.histories.Excuse.Reason.kafka;
import static dev.seedlog.histories.Excuse.Reason.knownIssue;

import dev.seedlog.histories.Excuse;

/** The rules by which the simulator skips, weakens or undoes a planned fault, or helps the cluster to recover. */
@SuppressWarnings("ImmutableEnumChecker") // The fields are immutable.
public enum FaultExcuse implements Excuse {
    LOSS_WITH_WEAK_SETTINGS(
            "Within the fault budget, a broker loses records only if eligible leader replicas are enabled, and"
                    + " `min.insync.replicas` is at least 2 and is not being changed.",
            knownIssue("A power failure can lose recent records")),
    LOSS_OF_LAST_COPY(
            "Within the fault budget, a broker loses no records and fails no flush if a partition has no other intact"
                    + " ISR or ELR member.",
            inherent("No other replica is known to have the records.")),
    OVERLAPPING_LOSSES(
            "Within the fault budget, no broker loses records or gets a corrupt log until an earlier loss on another"
                    + " broker has been reported or repaired.",
            inherent("The two faults together could destroy every copy.")),
    LOSS_IN_MIXED_CLUSTER(
            "Within the fault budget, no broker loses records if some nodes imitate Kafka.",
            knownIssue("A mixed Kafka and Seedlog cluster can lose acknowledged records")),
    LOSS_DURING_DISASTER_RECOVERY(
            "Faults that destroy data are skipped during a disaster recovery procedure.",
            inherent("The procedure works with the last copy of the data.")),
    STALE_LOG_COULD_WIN(
            "Within the fault budget, the quorum is lost only when no diverged log could win the log comparison.",
            knownIssue("Disaster recovery can choose a stale log")),
    CORRUPT_END_RESTORED(
            "Corruption at the end of a log is undone before a restart, unless the fault budget allows the broker to"
                    + " lose those records.",
            knownIssue("A file fault just before or after a crash")),
    ONLY_COPY_RESTORED(
            "Corruption of a segment is undone within 12 s if no other replica has the batch or the run may exceed"
                    + " the fault budget. A broker that noticed the corruption is restarted.",
            knownIssue("Corruption of the only copy cannot be repaired")),
    OFFSETS_STAY_INTACT(
            "No bit flips in a base offset or leader epoch, or makes a length field cover whole batches. The [file"
                    + " fault sweep](../reference/fault-model.md#corrupt-or-missing-files) covers those fields.",
            knownIssue("Consumers can receive a batch that was corrupted")),
    CORRUPT_OBJECT_RESTORED(
            "Only objects whose records the leader still has are corrupted, and a listed object is restored within 12"
                    + " s, because the leader may fail before it uploads the object again.",
            knownIssue("Corruption of the only copy cannot be repaired")),
    QUORUM_KEEPS_MAJORITY(
            "A voter loses or corrupts its metadata only while a majority of the voters is intact, not counting"
                    + " voters whose removal may still take effect. A static voter never loses its metadata directory.",
            inherent("Raft needs an intact majority, and a voter that has forgotten its vote could vote twice.")),
    METADATA_TAIL_STAYS_INTACT(
            "Bits flip in the metadata log only below the checkpointed high watermark, and not in runs that lose"
                    + " checkpoints.",
            inherent("After a power failure, only the checkpoint distinguishes corruption from a torn write.")),
    ONLY_DETECTABLE_RESTORES(
            "An operator deletes segments or restores a log only after a clean shutdown, and restores a disk only"
                    + " from a backup that is recognizably outdated.",
            knownIssue("Some restores from backup go undetected")),
    LAST_COPY_STAYS_READABLE(
            "In a run that may exceed the fault budget, any log may become the last copy. An operator then cuts no"
                    + " batch in two, and leaves a hole only in a partition with one replica, which skips holes.",
            knownIssue("Corruption of the only copy cannot be repaired")),
    WRONG_CLOCK_IS_OUTVOTED(
            "A node starts with a clock that is wrong by a month only once in a run, for at most 20 s, while three"
                    + " nodes serve and none imitates Kafka.",
            inherent("Only the other nodes' clocks can show that a clock is wrong from the start.")),
    OPERATOR_HELPS_KAFKA_CONTROLLER(
            "An operator restarts a node if a partition has no leader under a Kafka controller, or if its corrupt"
                    + " leader cannot resign.",
            knownIssue("A partition can stay offline under a Kafka controller")),
    EXIT_AFTER_FAULT(
            "A node may exit after a disk error, or if it could not register for"
                    + " `initial.broker.registration.timeout.ms`.",
            kafka("A Kafka node exits in both cases."));

    private final String description;
    private final Reason reason;

    FaultExcuse(String description, Reason reason) {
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
