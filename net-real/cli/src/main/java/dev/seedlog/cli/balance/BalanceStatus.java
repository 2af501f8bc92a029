package dev.seedlog.cli.balance;

import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.wire.extension.BalancerState;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the replica balancer's goals and progress. */
@Command(name = "status", description = "Shows the balancer's reassignments and why any are stalled.")
@Examples({"seedlog balance status", "seedlog balance status --wait"})
final class BalanceStatus extends BalanceSubcommand {
    @Option(names = {"-w", "--wait"}, description = "Waits until the balancer is idle. The progress goes to standard"
            + " error.")
    private boolean wait;

    @Override
    protected void run(ClientSession session) {
        print(BalancerViews.status(wait
                ? new ProgressWatch(session, this::warn)
                        .until(status -> status.state().equals(BalancerState.IDLE.name()))
                : session.call("read the balancer's status", BalancerCalls.status())));
    }
}
