package dev.seedlog.cli.admin;

import dev.seedlog.cli.balance.BrokerDecommission;
import dev.seedlog.cli.balance.BrokerMaintenance;
import dev.seedlog.cli.client.CommandGroup;
import picocli.CommandLine.Command;

/** The commands that operate on a single node in a running cluster. */
@Command(name = "broker", description = "Prepares to stop or remove a node.",
        subcommands = {BrokerCanStop.class, BrokerMaintenance.class, BrokerDecommission.class})
public final class BrokerCommand extends CommandGroup {

    BrokerCommand() {
    }
}
