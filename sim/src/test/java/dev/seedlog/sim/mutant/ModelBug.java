package dev.seedlog.sim.mutant;

import java.nio.file.Path;

/** Bugs that each remove one rule of the TLA+ specification from the code. See specs/tla/README.md. */
enum ModelBug {
    TRUNCATED_TO_HIGH_WATERMARK("EpochTruncation", ClusterBug.TRUNCATED_TO_HIGH_WATERMARK.bug()),
    FORMER_PROCESS_COUNTED("BrokerEpochs", ClusterBug.FORMER_PROCESS_COUNTED.bug()),
    NOBODY_ELIGIBLE("EligibleLeaders", ClusterBug.NOBODY_ELIGIBLE.bug()),
    /** A reassignment removes replicas without a confirmation from a remaining replica. */
    REMOVAL_NOT_CONFIRMED("SafeRemoval", Bug.in("controller.partition.PartitionChangeBuilder", "canConfirm/1",
            PlantedClusterBugs.SettingIgnored.class)),
    /** A replica that has lost records leads until the controller has recorded the loss. */
    INCOMPLETE_REPLICA_LEADS("LeaderEligibility", Bug.in("replica.LeaderEligibility", "stateOf/1",
            PlantedClusterBugs.UnrecordedLossIgnored.class)),
    /** The controller rejects a new ISR member without advancing the partition epoch. */
    REJECTION_KEEPS_EPOCH("RejectionBumpsVersion", Bug.in("controller.partition.LeadershipChanges",
            "nextPartitionEpoch/2", PlantedClusterBugs.NoOpRecord.class));

    private final String rule;
    private final Bug bug;

    ModelBug(String rule, Bug bug) {
        this.rule = rule;
        this.bug = bug;
    }

    String rule() {
        return rule;
    }

    Bug bug() {
        return bug;
    }

    /** The plan that follows TLC's counterexample, relative to the module's directory. */
    Path plan() {
        return Path.of("../specs/tla/plans", rule + ".edn");
    }
}
