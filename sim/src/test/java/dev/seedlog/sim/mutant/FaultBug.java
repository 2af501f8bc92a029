package dev.seedlog.sim.mutant;

import dev.seedlog.sim.draw.FaultKind;

/**
 * A bug for each kind of fault. It is found in runs with only this kind of fault, and not in runs without faults.
 */
enum FaultBug {
    KILL(FaultKind.KILL, SingleFaultBug.TORN_END_KEPT),
    POWER_CUT(FaultKind.POWER_CUT, SingleFaultBug.NAMES_NOT_FORCED),
    CLEAN_RESTART(FaultKind.CLEAN_RESTART, SingleFaultBug.LAST_RECORD_FORGOTTEN),
    PAUSE(FaultKind.PAUSE, SingleFaultBug.DUPLICATE_REFUSED),
    CLIENT_PAUSE(FaultKind.CLIENT_PAUSE, SingleFaultBug.STRANGERS_COMMIT),
    CLOCK_DRIFT(FaultKind.CLOCK_DRIFT, SingleFaultBug.AHEAD_BY_A_MOMENT_REFUSED),
    CLOCK_FORTH(FaultKind.CLOCK_FORTH, SingleFaultBug.HOUR_OLD_REFUSED),
    CLOCK_BACK(FaultKind.CLOCK_BACK, SingleFaultBug.AHEAD_BY_AN_HOUR_REFUSED),
    CLOG(FaultKind.CLOG, SingleFaultBug.DUPLICATE_REFUSED),
    PARTITION(FaultKind.PARTITION, SingleFaultBug.DUPLICATE_REFUSED),
    ONE_WAY_PARTITION(FaultKind.ONE_WAY_PARTITION, SingleFaultBug.DUPLICATE_REFUSED),
    RESET(FaultKind.RESET, SingleFaultBug.DUPLICATE_REFUSED),
    HALF_OPEN(FaultKind.HALF_OPEN, SingleFaultBug.STRANGERS_COMMIT),
    REFUSE(FaultKind.REFUSE, SingleFaultBug.TIRED_OF_CONNECTING),
    SLOW_LINK(FaultKind.SLOW_LINK, SingleFaultBug.MOMENT_OLD_REFUSED),
    SLOW_PERIODS(FaultKind.SLOW_PERIODS, SingleFaultBug.LATE_ASSIGNMENT_REFUSED),
    CHUNKS(FaultKind.CHUNKS, SingleFaultBug.TINY_PIECE_ENDS_FRAME),
    SLOW_DISK(FaultKind.SLOW_DISK, SingleFaultBug.DUPLICATE_REFUSED),
    STUCK_DISK(FaultKind.STUCK_DISK, SingleFaultBug.DUPLICATE_REFUSED),
    READ_ERROR(FaultKind.READ_ERROR, SingleFaultBug.UNREADABLE_SKIPPED),
    WRITE_ERROR(FaultKind.WRITE_ERROR, SingleFaultBug.WRITE_ERROR_SWALLOWED),
    FORCE_ERROR(FaultKind.FORCE_ERROR, SingleFaultBug.FORCE_ERROR_SWALLOWED),
    FULL_DISK(FaultKind.FULL_DISK, SingleFaultBug.FULL_DISK_SWALLOWED),
    RARE_PATHS(FaultKind.RARE_PATHS, SingleFaultBug.FULL_QUEUE_FATAL),
    CLIENT_KILL(FaultKind.CLIENT_KILL, SingleFaultBug.PRODUCER_IDS_COME_ROUND),
    BIT_ROT(FaultKind.BIT_ROT, SingleFaultBug.CHECKSUM_UNCHECKED),
    MISDIRECTED_WRITE(FaultKind.MISDIRECTED_WRITE, SingleFaultBug.CHECKSUM_UNCHECKED),
    LOST_DISK(FaultKind.LOST_DISK, SingleFaultBug.NEW_DIRECTORY_UNTOLD),
    CARELESS_OPERATOR(FaultKind.CARELESS_OPERATOR, SingleFaultBug.MISSING_SEGMENT_OVERLOOKED),
    FAILOVER_CHAIN(FaultKind.FAILOVER_CHAIN, SingleFaultBug.CUT_TO_HIGH_WATERMARK),
    ISOLATED_LEADER(FaultKind.ISOLATED_LEADER, SingleFaultBug.MIN_ISR_IGNORED),
    CONTROLLER_CHAIN(FaultKind.CONTROLLER_CHAIN, SingleFaultBug.UNFORCED_VOTE_GIVEN),
    BLACKOUT(FaultKind.BLACKOUT, SingleFaultBug.UNFORCED_METADATA_COUNTED),
    RELAPSE(FaultKind.RELAPSE, SingleFaultBug.LEFTOVERS_BELIEVED),
    LOST_CHECKPOINTS(FaultKind.LOST_CHECKPOINTS, SingleFaultBug.DROPPED_WITHOUT_BEGINNING);

    private final FaultKind kind;
    private final SingleFaultBug bug;

    FaultBug(FaultKind kind, SingleFaultBug bug) {
        this.kind = kind;
        this.bug = bug;
    }

    FaultKind kind() {
        return kind;
    }

    SingleFaultBug bug() {
        return bug;
    }
}
