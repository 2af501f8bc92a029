package dev.seedlog.machine;

import dev.seedlog.wire.ErrorCode;

/**
 * The errors to return when a state machine cannot run or complete a command.
 *
 * @param notLeader this node is not the leader
 * @param loading the state machine is still loading its log
 * @param full too many of the user's responses are waiting for a commit
 * @param timedOut the commit took longer than the client's timeout; it may still succeed
 * @param tooLarge the records do not fit into one batch
 */
public record StateMachineErrors(Rejection notLeader, Rejection loading, Rejection full, Rejection timedOut,
        Rejection tooLarge) {

    /** The errors of the controller. */
    public static final StateMachineErrors CONTROLLER = new StateMachineErrors(
            Rejection.of(ErrorCode.NOT_CONTROLLER),
            Rejection.of(ErrorCode.NOT_CONTROLLER),
            new Rejection(ErrorCode.REQUEST_TIMED_OUT, "The controller has too many requests waiting."),
            Rejection.of(ErrorCode.REQUEST_TIMED_OUT),
            new Rejection(ErrorCode.POLICY_VIOLATION, "Unable to perform excessively large batch operation."));

    /** The errors of group and transaction coordinators. */
    public static final StateMachineErrors COORDINATOR = new StateMachineErrors(
            Rejection.of(ErrorCode.NOT_COORDINATOR),
            Rejection.of(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS),
            Rejection.of(ErrorCode.COORDINATOR_NOT_AVAILABLE),
            Rejection.of(ErrorCode.COORDINATOR_NOT_AVAILABLE),
            Rejection.of(ErrorCode.UNKNOWN_SERVER_ERROR));
}
