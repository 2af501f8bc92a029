package dev.seedlog.cli.migrate;

import dev.seedlog.cli.client.CommandGroup;
import picocli.CommandLine.Command;

/** The commands that support migration from Apache Kafka. */
@Command(name = "migrate", description = "Checks and finishes a migration from Apache Kafka.",
        subcommands = {MigrateCheck.class, MigrateFinish.class})
public final class MigrateCommand extends CommandGroup {

    MigrateCommand() {
    }
}
