package dev.seedlog.cli.balance;

import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.wire.extension.BalancerAction;
import dev.seedlog.wire.extension.BalancerStatusField;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** Cancels cluster balancing, along with requested replication factor changes and partition reassignments. */
@Command(name = "cancel", description = {"Cancels balancing, replication factor changes and reassignments.",
    "Running reassignments are rolled back. Completed reassignments are kept. To cancel a decommission, use 'seedlog"
            + " broker decommission --cancel'."})
@Examples("seedlog balance cancel")
final class BalanceCancel extends BalanceSubcommand {
    @Override
    protected void run(ClientSession session) {
        List<BalancerStatusField.GoalEntry> cancelled = new ArrayList<>(readStatus(session).goals());
        session.call("cancel the balance", BalancerCalls.execute(BalancerCalls.of(BalancerAction.CANCEL)));
        BalancerStatusField status = readStatus(session);
        cancelled.removeAll(status.goals());
        print(BalancerViews.status(status));
        warn(cancelled.isEmpty() ? "nothing was cancelled"
                : "cancelled: " + cancelled.stream().map(BalancerViews::describe).collect(Collectors.joining(", "))
                        + "; its running reassignments are being rolled back");
        for (BalancerStatusField.GoalEntry goal : status.goals()) {
            if (goal.action().equals(BalancerAction.BALANCE.name())) {
                warn("automatic balancing continues; set seedlog.balancer.auto.enable=false to stop it");
            } else if (goal.action().equals(BalancerAction.DECOMMISSION.name())) {
                warn("the " + BalancerViews.describe(goal) + " continues; 'seedlog broker decommission "
                        + goal.brokerId() + " --cancel' cancels it");
            }
        }
    }

    private static BalancerStatusField readStatus(ClientSession session) {
        return session.call("read the balancer's status", BalancerCalls.status());
    }
}
