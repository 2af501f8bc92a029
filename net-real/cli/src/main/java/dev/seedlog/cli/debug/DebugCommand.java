package dev.seedlog.cli.debug;

import dev.seedlog.cli.client.CommandGroup;
import picocli.CommandLine.Command;

/** The commands that help maintainers diagnose a cluster. */
@Command(name = "debug", description = "Collects diagnostics for a bug report.", subcommands = DebugBundle.class)
public final class DebugCommand extends CommandGroup {

    DebugCommand() {
    }
}
