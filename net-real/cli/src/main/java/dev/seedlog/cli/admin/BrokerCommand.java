package dev.seedlog.cli.admin;

import dev.seedlog.cli.client.CommandGroup;
import picocli.CommandLine.Command;

/** The commands for one node of a running cluster. */
@Command(name = "broker", description = "Prepares the stop of a node.", subcommands = {BrokerCanStop.class})
public final class BrokerCommand extends CommandGroup {

    BrokerCommand() {
    }
}
