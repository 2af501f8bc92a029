package dev.seedlog.sim.mutant;

import dev.seedlog.log.recovery.PlantedRecoveryBugs;
import dev.seedlog.sim.plan.Focus;
import dev.seedlog.sim.plan.OptionalClient;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.workload.scripted.ExpirationProgram;

/** Bugs that are found with a single kind of fault, and not without faults. */
enum SingleFaultBug {
    /** A retried batch that is already in the log gets an error instead of its first response. */
    DUPLICATE_REJECTED(Mutant.DUPLICATE_REJECTED.bug()),
    /** Recovery keeps a torn end and appends after it. */
    TORN_END_KEPT(Bug.in("log.recovery.SegmentRecovery", "truncateInSegment/1", PlantedBugs.Nothing.class)),
    /** A flush does not cover the names of new files and the topic id. */
    NAMES_NOT_FLUSHED(Bug.in("log.FlushTracker", "flushNewNames/1", PlantedBugs.Nothing.class)),
    /** Everything that a killed process has written is treated as flushed. */
    LEFTOVERS_BELIEVED(Bug.in("log.FlushTracker", "onLoadedAfterKill/0", PlantedBugs.Nothing.class)),
    /** Recovery deletes a log without its first segments if no checkpoint says that it was flushed. */
    DROPPED_WITHOUT_BEGINNING(Bug.in("log.recovery.LogListing", "noteMissingBeginning/0",
            PlantedBugs.DroppedWithoutBeginning.class)),
    /** After a clean shutdown, the log end offset is one too low. */
    LAST_RECORD_FORGOTTEN(Bug.in("log.recovery.SegmentRecovery", "readEndOffset/0",
            PlantedRecoveryBugs.LastForgotten.class)),
    /** Records with a timestamp 0.1 s ahead are rejected, whatever is configured. */
    AHEAD_BY_A_MOMENT_REJECTED(Bug.in("record.ValidationRules", "timestampAfterMaxMs/0",
            PlantedBugs.MomentAtMost.class)),
    /** Records with a timestamp an hour ahead are rejected, whatever is configured. */
    AHEAD_BY_AN_HOUR_REJECTED(Bug.in("record.ValidationRules", "timestampAfterMaxMs/0",
            PlantedBugs.AnHourAtMost.class)),
    /** Records older than an hour are rejected, whatever is configured. */
    HOUR_OLD_REJECTED(Bug.in("record.ValidationRules", "timestampBeforeMaxMs/0", PlantedBugs.AnHourAtMost.class)),
    /** Records older than 0.5 s are rejected, whatever is configured. */
    MOMENT_OLD_REJECTED(Bug.in("record.ValidationRules", "timestampBeforeMaxMs/0", PlantedBugs.InstantAtMost.class)),
    /** Any client may commit offsets for a group with members. */
    STRANGERS_COMMIT(Bug.in("group.classic.CommitPermission", "require/3", PlantedBugs.Nothing.class)),
    /** An assignment that arrives more than 15 ms after the start of a generation is rejected. */
    LATE_ASSIGNMENT_REJECTED(Bug.in("group.classic.ClassicGroup", "toRecord/2",
            PlantedBugs.LateAssignmentRejected.class)),
    /** Checksums of fetched batches are not checked. */
    CHECKSUM_UNCHECKED(Bug.in("record.RecordBatch", "isCrcValid/0", PlantedBugs.Always.class)),
    /** A client stops connecting to a broker after some attempts. */
    TIRED_OF_CONNECTING(Bug.in("client.ClientChannel", "connect/0", PlantedBugs.TiredOfConnecting.class)),
    /** A frame is processed without its last bytes if they arrive in very small pieces. */
    TINY_PIECE_ENDS_FRAME(Bug.in("wire.frame.FrameAssembler", "onBytes/3", PlantedBugs.TinyPieceEndsFrame.class)),
    /** A failed read is treated as the end of the file. */
    READ_ERROR_SWALLOWED(Bug.in("log.file.BadSectors", "readAgain/5", PlantedBugs.Nothing.class)),
    /** A failed write counts as successful. */
    WRITE_ERROR_SWALLOWED(Bug.in("log.segment.Segment", "write/3", PlantedBugs.WrittenAllTheSame.class)),
    /** A write to a full disk counts as successful. */
    FULL_DISK_SWALLOWED(Bug.in("log.segment.Segment", "write/3", PlantedBugs.SpaceForAll.class)),
    /** A failed flush counts as successful. */
    FLUSH_ERROR_SWALLOWED(Mutant.FLUSH_ERROR_SWALLOWED.bug()),
    /** A request that is rejected because of a full queue gets an error that is not retriable. */
    FULL_QUEUE_FATAL(Bug.in("machine.StateMachineErrors", "full/0", PlantedBugs.UnknownError.class)),
    /** Quorum recovery neither advances the epochs nor compares the replicas' logs. */
    RECOVERY_RECORDS_OMITTED(Bug.in("metadata.RecoveryRecords", "isJustRecovered/1", PlantedBugs.Always.class)),
    /** Discarding a corrupt batch drops the entire segment, and quarantines nothing. */
    DISCARD_DROPS_SEGMENT(Bug.in("log.recovery.SegmentRewriter", "append/3", PlantedBugs.Nothing.class)),
    /** A broker does not report the new log directory of a replica. */
    NEW_DIRECTORY_UNTOLD(Bug.in("replica.report.DirectoryAssignments", "assign/2", PlantedBugs.Nothing.class)),
    /** Recovery does not notice a segment that has vanished from the middle of a log. */
    MISSING_SEGMENT_OVERLOOKED(Bug.in("log.recovery.MissingSegments", "check/0", PlantedBugs.Nothing.class)),
    /** Only eight producer ids exist, and are used again. */
    PRODUCER_IDS_COME_ROUND(Bug.in("server.txn.ProducerIdBlocks", "next/0", PlantedBugs.IdsComeRound.class)),
    /** A task ends when the object store fails one of its requests. */
    STORE_REQUEST_ABANDONED(Bug.in("tier.task.TaskSteps", "retry/2", PlantedBugs.Nothing.class)),
    /** A manifest is put without a condition, so a late put replaces a newer one. */
    LATE_MANIFEST_WINS(Bug.in("tier.manifest.ManifestOwner", "put/2", PlantedTieringBugs.Unconditional.class)),
    /** An object is treated as corrupt after a single corrupt response. */
    ONE_BAD_READ_BELIEVED(Bug.in("tier.task.CorruptReads", "confirms/1", PlantedBugs.Always.class)),
    /** A rebuilt manifest lists none of the uploaded segments. */
    REBUILT_WITHOUT_INDEXES(Bug.in("tier.manifest.SegmentSearch", "add/1", PlantedBugs.Nothing.class)),
    /** The cluster accepts an object store that is missing the cluster's latest fencing token. */
    EARLIER_STORE_BELIEVED(Bug.in("metadata.storage.StoreIdentity", "compare/2", PlantedTieringBugs.NeverBehind.class)),
    /** A follower truncates its log to its own high watermark, not to where it diverges from the leader's (KIP-101). */
    TRUNCATED_TO_HIGH_WATERMARK(ClusterBug.TRUNCATED_TO_HIGH_WATERMARK.bug()),
    /** A leader acknowledges with fewer in-sync replicas than min.insync.replicas. */
    MIN_ISR_IGNORED(ClusterBug.MIN_ISR_IGNORED.bug()),
    /** A restarted broker joins the ISR based on fetches from before the restart (KAFKA-14139). */
    FORMER_PROCESS_COUNTED(ClusterBug.FORMER_PROCESS_COUNTED.bug()),
    /** A vote is sent before it is durable. */
    UNFLUSHED_VOTE_GIVEN(ClusterBug.UNFLUSHED_VOTE_GIVEN.bug()),
    /** The unflushed records of a voter count towards the high watermark of the metadata log. */
    UNFLUSHED_METADATA_COUNTED(ClusterBug.UNFLUSHED_METADATA_COUNTED.bug());

    private final Bug bug;

    SingleFaultBug(Bug bug) {
        this.bug = bug;
    }

    Bug bug() {
        return bug;
    }

    /** Whether only a fault can expose the bug in a seed. Some seeds have a client that sends invalid requests. */
    boolean needsFault(long seed) {
        return switch (this) {
            case STRANGERS_COMMIT ->
                    !OptionalClient.of(PlanGenerator.generate(seed, Focus.EVERYTHING)).contains(OptionalClient.HOSTILE);
            case CHECKSUM_UNCHECKED ->
                    !OptionalClient.of(PlanGenerator.generate(seed, Focus.EVERYTHING)).contains(OptionalClient.FUZZER);
            // The client that lets its producer id expire sends records with old timestamps.
            case HOUR_OLD_REJECTED, MOMENT_OLD_REJECTED -> !PlanGenerator.generate(seed, Focus.EVERYTHING).settings()
                    .node().containsKey(ExpirationProgram.PRODUCER_ID_EXPIRATION);
            default -> true;
        };
    }
}
