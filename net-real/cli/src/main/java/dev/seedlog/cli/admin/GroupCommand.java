package dev.seedlog.cli.admin;

import dev.seedlog.cli.client.CommandGroup;
import picocli.CommandLine.Command;

/** The commands for consumer, share and streams groups. */
@Command(name = "group", description = "Lists and describes groups, and resets their offsets.",
        subcommands = {GroupList.class, GroupDescribe.class, GroupSeek.class, GroupDelete.class})
public final class GroupCommand extends CommandGroup {

    GroupCommand() {
    }
}
