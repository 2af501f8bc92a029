package dev.seedlog.cli.admin;

import dev.seedlog.cli.client.CommandGroup;
import picocli.CommandLine.Command;

/** The commands for consumer groups. */
@Command(name = "group", description = "Lists and describes consumer groups, and moves their offsets.",
        subcommands = {GroupList.class, GroupDescribe.class, GroupSeek.class, GroupDelete.class})
public final class GroupCommand extends CommandGroup {

    GroupCommand() {
    }
}
