package dev.seedlog.cli.balance;

import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.ObjectDescription;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.wire.extension.BalancerState;
import dev.seedlog.wire.extension.BalancerStatusField;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the replica balancer's goals and progress. */
@Command(name = "status", description = "Shows the balancer's and manual reassignments, and why they wait.")
@Examples({"seedlog balance status", "seedlog balance status --wait"})
public final class BalanceStatus extends BalanceSubcommand {
    @Option(names = {"-w", "--wait"}, description = "Waits until the balancer is idle. The progress goes to standard"
            + " error.")
    private boolean wait;

    BalanceStatus() {
    }

    @Override
    protected void run(ClientSession session) {
        if (wait) {
            new ProgressWatch(session, this::warn).until(status -> status.state().equals(BalancerState.IDLE.name()));
        }
        print(describe(session));
    }

    /** Asks the active controller for all reassignments. */
    public static ObjectDescription describe(ClientSession session) {
        BalancerStatusField status = session.call("read the balancer's status", BalancerCalls.status());
        return BalancerViews.status(status)
                .table("MANUAL REASSIGNMENTS", new ManualReassignments(session).table(status));
    }
}
