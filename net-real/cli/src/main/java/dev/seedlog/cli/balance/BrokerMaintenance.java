package dev.seedlog.cli.balance;

import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.ObjectDescription;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.wire.extension.BalancerAction;
import dev.seedlog.wire.extension.BalancerPlanField;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Puts a broker into maintenance mode, or returns it to normal service. */
@Command(name = "maintenance", description = {"Transfers partition leadership away from a broker, until --end.",
    "The broker keeps replicating, and leads only partitions that no other broker can lead. Maintenance mode persists"
            + " across restarts. The automatic balancer does not replace a broker in maintenance, however long it is"
            + " down."})
@Examples({"seedlog broker maintenance 2", "seedlog broker maintenance 2 --end"})
public final class BrokerMaintenance extends ClientCommand {
    @Parameters(paramLabel = "ID", description = "The broker's id.")
    private int brokerId;

    @Option(names = "--end",
            description = "Ends maintenance mode, and elects the broker wherever it is the preferred leader.")
    private boolean end;

    BrokerMaintenance() {
    }

    @Override
    protected void run(ClientSession session) {
        BalancerPlanField result = session.call((end ? "end" : "start") + " maintenance on broker " + brokerId,
                BalancerCalls.execute(BalancerCalls.ofBroker(
                        end ? BalancerAction.END_MAINTENANCE : BalancerAction.BEGIN_MAINTENANCE, brokerId)));
        print(new ObjectDescription().field("BROKER", brokerId).field("IN MAINTENANCE", !end)
                .field("LEADERSHIPS MOVED", result.moveCount()).sentences("NOTES", result.notes()));
    }
}
