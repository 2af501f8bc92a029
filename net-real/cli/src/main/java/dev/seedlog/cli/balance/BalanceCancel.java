package dev.seedlog.cli.balance;

import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.wire.extension.BalancerAction;
import dev.seedlog.wire.extension.BalancerStatusField;
import picocli.CommandLine.Command;

/** Cancels a balance and the changes of topics. */
@Command(name = "cancel", description = {"Cancels a balance, and the changes of replication factors and partitions.",
    "Running moves return to their old replicas, and finished ones stay. A decommission has its own --cancel."})
@Examples("seedlog balance cancel")
final class BalanceCancel extends BalanceSubcommand {
    @Override
    protected void run(ClientSession session) {
        session.call("cancel the balance", BalancerCalls.execute(BalancerCalls.of(BalancerAction.CANCEL)));
        BalancerStatusField status = session.call("read the balancer's status", BalancerCalls.status());
        print(BalancerViews.status(status));
        if (BalancerCalls.hasGoal(status, BalancerCalls.of(BalancerAction.BALANCE))) {
            warn("the automatic balance continues; seedlog.balancer.auto.enable=false ends it");
        } else {
            warn("cancelled; running moves return to their old replicas within a second");
        }
    }
}
