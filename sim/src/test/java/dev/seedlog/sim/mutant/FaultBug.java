package dev.seedlog.sim.mutant;

import dev.seedlog.sim.plan.FaultKind;

/**
 * A bug for each kind of fault. It is found in runs with only this kind of fault, and not in runs without faults.
 */
enum FaultBug {
    KILL(FaultKind.KILL, SingleFaultBug.TORN_END_KEPT),
    POWER_CUT(FaultKind.POWER_CUT, SingleFaultBug.NAMES_NOT_FLUSHED),
    CLEAN_RESTART(FaultKind.CLEAN_RESTART, SingleFaultBug.LAST_RECORD_FORGOTTEN),
    PAUSE(FaultKind.PAUSE, SingleFaultBug.DUPLICATE_REJECTED),
    CLIENT_PAUSE(FaultKind.CLIENT_PAUSE, SingleFaultBug.STRANGERS_COMMIT),
    CLOCK_DRIFT(FaultKind.CLOCK_DRIFT, SingleFaultBug.AHEAD_BY_A_MOMENT_REJECTED),
    CLOCK_FORWARD(FaultKind.CLOCK_FORWARD, SingleFaultBug.HOUR_OLD_REJECTED),
    CLOCK_BACK(FaultKind.CLOCK_BACK, SingleFaultBug.AHEAD_BY_AN_HOUR_REJECTED),
    CLOG(FaultKind.CLOG, SingleFaultBug.DUPLICATE_REJECTED),
    PARTITION(FaultKind.PARTITION, SingleFaultBug.DUPLICATE_REJECTED),
    ONE_WAY_PARTITION(FaultKind.ONE_WAY_PARTITION, SingleFaultBug.DUPLICATE_REJECTED),
    RESET(FaultKind.RESET, SingleFaultBug.DUPLICATE_REJECTED),
    HALF_OPEN(FaultKind.HALF_OPEN, SingleFaultBug.STRANGERS_COMMIT),
    REFUSE(FaultKind.REFUSE, SingleFaultBug.TIRED_OF_CONNECTING),
    DNS_OUTAGE(FaultKind.DNS_OUTAGE, SingleFaultBug.DUPLICATE_REJECTED),
    ADDRESS_CHANGE(FaultKind.ADDRESS_CHANGE, SingleFaultBug.STRANGERS_COMMIT),
    SLOW_LINK(FaultKind.SLOW_LINK, SingleFaultBug.MOMENT_OLD_REJECTED),
    SLOW_PERIODS(FaultKind.SLOW_PERIODS, SingleFaultBug.LATE_ASSIGNMENT_REJECTED),
    CHUNKS(FaultKind.CHUNKS, SingleFaultBug.TINY_PIECE_ENDS_FRAME),
    SLOW_DISK(FaultKind.SLOW_DISK, SingleFaultBug.DUPLICATE_REJECTED),
    FROZEN_DISK(FaultKind.FROZEN_DISK, SingleFaultBug.DUPLICATE_REJECTED),
    STUCK_DISK(FaultKind.STUCK_DISK, SingleFaultBug.DUPLICATE_REJECTED),
    READ_ERROR(FaultKind.READ_ERROR, SingleFaultBug.READ_ERROR_SWALLOWED),
    WRITE_ERROR(FaultKind.WRITE_ERROR, SingleFaultBug.WRITE_ERROR_SWALLOWED),
    FLUSH_ERROR(FaultKind.FLUSH_ERROR, SingleFaultBug.FLUSH_ERROR_SWALLOWED),
    FULL_DISK(FaultKind.FULL_DISK, SingleFaultBug.FULL_DISK_SWALLOWED),
    RARE_PATHS(FaultKind.RARE_PATHS, SingleFaultBug.FULL_QUEUE_FATAL),
    CLIENT_KILL(FaultKind.CLIENT_KILL, SingleFaultBug.PRODUCER_IDS_COME_ROUND),
    BIT_ROT(FaultKind.BIT_ROT, SingleFaultBug.CHECKSUM_UNCHECKED),
    MISDIRECTED_WRITE(FaultKind.MISDIRECTED_WRITE, SingleFaultBug.CHECKSUM_UNCHECKED),
    LOST_DISK(FaultKind.LOST_DISK, SingleFaultBug.NEW_DIRECTORY_UNTOLD),
    CARELESS_OPERATOR(FaultKind.CARELESS_OPERATOR, SingleFaultBug.MISSING_SEGMENT_OVERLOOKED),
    FAILOVER_CHAIN(FaultKind.FAILOVER_CHAIN, SingleFaultBug.TRUNCATED_TO_HIGH_WATERMARK),
    ISOLATED_LEADER(FaultKind.ISOLATED_LEADER, SingleFaultBug.MIN_ISR_IGNORED),
    LATE_ISR_EXPANSION(FaultKind.LATE_ISR_EXPANSION, SingleFaultBug.FORMER_PROCESS_COUNTED),
    CONTROLLER_CHAIN(FaultKind.CONTROLLER_CHAIN, SingleFaultBug.UNFLUSHED_VOTE_GIVEN),
    BLACKOUT(FaultKind.BLACKOUT, SingleFaultBug.UNFLUSHED_METADATA_COUNTED),
    POWER_CUT_AFTER_RESTART(FaultKind.POWER_CUT_AFTER_RESTART, SingleFaultBug.LEFTOVERS_BELIEVED),
    LOST_CHECKPOINTS(FaultKind.LOST_CHECKPOINTS, SingleFaultBug.DROPPED_WITHOUT_BEGINNING),
    STORE_OUTAGE(FaultKind.STORE_OUTAGE, SingleFaultBug.STORE_REQUEST_ABANDONED),
    SLOW_STORE(FaultKind.SLOW_STORE, SingleFaultBug.LATE_MANIFEST_WINS),
    BAD_STORE_READ(FaultKind.BAD_STORE_READ, SingleFaultBug.ONE_BAD_READ_BELIEVED),
    CORRUPT_OBJECT(FaultKind.CORRUPT_OBJECT, SingleFaultBug.REBUILT_WITHOUT_INDEXES),
    WRONG_STORE(FaultKind.WRONG_STORE, SingleFaultBug.EARLIER_STORE_BELIEVED);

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
