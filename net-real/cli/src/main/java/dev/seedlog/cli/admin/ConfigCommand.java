package dev.seedlog.cli.admin;

import dev.seedlog.cli.client.CommandGroup;
import picocli.CommandLine.Command;

/** The commands that manage topic, group and broker configurations. */
@Command(name = "config", description = "Shows and changes the configurations of topics, groups and running brokers.",
        subcommands = {ConfigGet.class, ConfigSet.class, ConfigUnset.class})
public final class ConfigCommand extends CommandGroup {

    ConfigCommand() {
    }
}
