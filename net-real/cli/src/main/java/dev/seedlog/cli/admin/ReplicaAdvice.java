package dev.seedlog.cli.admin;

import dev.seedlog.replica.ReplicaState;
import org.jspecify.annotations.Nullable;

/** The explanation and next action that {@code seedlog status} prints for each {@link ReplicaState}. */
final class ReplicaAdvice {

    private static final String KAFKA_CONTROLLER =
            " If the controller runs Apache Kafka, see \"A partition has no leader\" in specs/guides/migrate.md.";

    private ReplicaAdvice() {
    }

    /**
     * Returns null for a healthy replica.
     *
     * @param isOffline whether the partition has no serving leader
     * @param path the file or directory that the broker has reported; empty if there is none
     */
    static @Nullable String of(ReplicaState state, boolean isOffline, String partition, String path) {
        String where = path.isEmpty() ? "" : " (" + path + ")";
        return switch (state) {
            case LEADER, FOLLOWER -> null;
            case OPENING, TRUNCATING, RESIGNING, STOPPED ->
                    "This state normally lasts a few seconds. If it persists, check the broker's log and disks.";
            case DIRECTORY_OFFLINE -> "A log directory has failed" + where + ". Fix or replace the disk, and restart"
                    + " the broker.";
            case LOAD_FAILED -> "The broker failed to load the log" + where + ". Find the error in the broker's log,"
                    + " fix it, and restart the broker.";
            case DIRECTORY_MISSING -> "The replica's log directory is missing, and may hold the only copy of some"
                    + " records. Mount the disk and restart the broker. Only if the disk is lost for good, run 'touch "
                    + path + "' and restart the broker. This accepts the loss of ALL missing directories of the broker,"
                    + " so mount its other disks first. The most recent remaining log then becomes the leader.";
            case LOG_QUARANTINED -> "The log was quarantined while the broker had outdated metadata. If no in-sync"
                    + " replica will return, stop the broker, rename " + path + " to " + partition
                    + " in the same directory, and restart the broker.";
            case LOG_MISSING -> "The log's files have disappeared. The broker creates a new log once the controller has"
                    + " recorded the loss. If this state persists, check that there is an active controller.";
            case RECORDS_LOST -> "The log has lost records, for example through deleted files or a restored backup. "
                    + (isOffline
                            ? "It can lead only if no other replica has a more recent log, so start the brokers of all"
                                    + " other replicas. If a broker is lost for good, "
                                    + see("Stop waiting for a missing broker") + KAFKA_CONTROLLER
                            : "The replica will fetch the records from the leader; no action is needed.");
            case COMPARING_LOGS -> "The controller will elect the best log once the other brokers have reported their"
                    + " logs. Start all brokers that are down. If this broker is the last known leader, the wait ends"
                    + " after seedlog.log.comparison.timeout.ms." + KAFKA_CONTROLLER;
            case LOW_DISK_SPACE -> "The replica has stopped fetching, because its log directory" + where + " is low on"
                    + " disk space. Free some space or enlarge the disk; the replica then catches up."
                    + (isOffline ? " Lowering this topic's retention frees nothing until it has a leader." : "");
            case REPAIRING -> "The log has corrupt, missing or outdated records, which the replica fetches from the"
                    + " leader again. If this state persists, check that the leader is intact and that this broker"
                    + " has free disk space.";
            case OUT_OF_SYNC -> isOffline ? "The replica may be missing acknowledged records, so it is not elected."
                    + " Restore the other replicas first. An unclean leader election would lose those records."
                    : "The replica is behind the leader. If it does not catch up, check the leader's state, the network"
                            + " and the replication throttles.";
            case AHEAD_OF_METADATA -> "The log is newer than the cluster metadata, which was probably restored from a"
                    + " backup. Stop all nodes and run 'seedlog recover'; " + see("Recover a lost quorum");
            case CHECKING_LOG_END -> "A crash left an invalid tail in the new leader's log, so the leader is asking the"
                    + " other replicas whether they have more records. Start all brokers that are down. The wait ends"
                    + " after seedlog.log.comparison.timeout.ms.";
            case CHECKING_OBJECT_STORE -> "The new leader is comparing its log with the object store. If this state"
                    + " persists, check that the broker can reach the object store.";
            case CORRUPT_LEADER -> "The leader's log in " + path + " has corrupt records, which consumers cannot read."
                    + " The broker has logged the file and the offsets. If another replica is in sync, restart this"
                    + " broker so that the other replica takes over. If a replica's broker is down, start it. If no"
                    + " replica is intact, you must stop this broker, and either restore the segment or discard the"
                    + " corrupt records; " + see("If no replica is intact");
        };
    }

    private static String see(String section) {
        return "see \"" + section + "\" in specs/guides/repair.md.";
    }
}
