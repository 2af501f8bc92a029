package dev.seedlog.cli.tier;

import dev.seedlog.cli.client.CommandGroup;
import picocli.CommandLine.Command;

/** The commands that operate on the object store used for tiered storage. */
@Command(name = "tier", description = "Describes, verifies, adopts and restores an object store.",
        subcommands = {TierDescribe.class, TierVerify.class, TierAdopt.class, TierRestore.class})
public final class TierCommand extends CommandGroup {

    TierCommand() {
    }
}
