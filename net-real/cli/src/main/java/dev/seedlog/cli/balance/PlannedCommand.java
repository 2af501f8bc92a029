package dev.seedlog.cli.balance;

import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.ObjectDescription;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.wire.extension.BalancerPlanField;
import dev.seedlog.wire.extension.BalancerRequestField;
import java.util.function.Predicate;
import picocli.CommandLine.Option;

/**
 * Base class for commands that show the replica balancer's plan for a request. With {@code --execute}, the command also
 * starts the plan and tracks it to completion.
 */
abstract class PlannedCommand extends ClientCommand {
    private static final int SHOWN_MOVES = 10;

    @Option(names = "--execute", order = 1, description = "Starts the reassignments, and shows their progress on"
            + " standard error. The controller continues if the command exits.")
    private boolean execute;

    @Option(names = "--detach", order = 2,
            description = "With --execute, returns without waiting for the reassignments.")
    private boolean detach;

    @Option(names = {"-a", "--all"}, order = 3, description = "Lists all reassignments, up to 10,000, as --json does.")
    private boolean all;

    /** The request to the balancer. */
    abstract BalancerRequestField request();

    /** A verb with its object, such as "decommission broker 4". */
    abstract String action();

    /** Whether a goal that the balancer no longer has was reached, and not cancelled. */
    abstract boolean isReached(ClientSession session);

    /** The sentence after the goal is reached. */
    abstract String conclusion();

    /** The message to print after a dry run whose plan contains no reassignments. */
    String withoutMoves() {
        return "there is nothing to reassign now";
    }

    /** Adds log directory moves to the plan, and returns whether there are any. */
    boolean addDirectoryMoves(ClientSession session, ObjectDescription plan) {
        return false;
    }

    /** Runs after the controller has reached the goal. */
    void runDirectoryMoves(ClientSession session) {
        // Most commands only reassign partitions.
    }

    @Override
    protected void validate() {
        if (detach && !execute) {
            throw CommandFailure.usage("--detach needs --execute");
        }
    }

    @Override
    protected void run(ClientSession session) {
        BalancerPlanField plan = execute ? session.call(action(), BalancerCalls.execute(request()))
                : session.call("make a plan to " + action(), BalancerCalls.plan(request()));
        int shown = all || isJson() ? plan.moves().size() : Math.min(SHOWN_MOVES, plan.moves().size());
        ObjectDescription description = BalancerViews.plan(plan, shown);
        boolean hasDirectoryMoves = addDirectoryMoves(session, description);
        print(description);
        if (shown < plan.moveCount()) {
            warn(plan.moveCount() - shown + " reassignments are not listed"
                    + (all || isJson() ? "" : "; --all lists them"));
        }
        if (!execute) {
            warn(plan.moveCount() == 0 && !hasDirectoryMoves ? withoutMoves()
                    : "nothing was changed; --execute starts these reassignments");
        } else if (detach) {
            warn("the controller has accepted the request; 'seedlog balance status' shows the progress");
            if (hasDirectoryMoves) {
                warn("the log directory moves were not started; run the command without --detach to start them");
            }
        } else {
            new ProgressWatch(session, this::warn).until(status -> !BalancerCalls.hasGoal(status, request()));
            if (!isReached(session)) {
                throw CommandFailure.failed("cannot " + action()
                        + ": it was cancelled, or replaced by a later request; completed reassignments are kept");
            }
            runDirectoryMoves(session);
            warn(conclusion());
        }
    }

    /** Whether a new plan for the request has no matching reassignment. */
    final boolean leavesNo(ClientSession session, Predicate<BalancerPlanField.MoveEntry> isOwn) {
        return session.call(action(), BalancerCalls.plan(request())).moves().stream().noneMatch(isOwn);
    }
}
