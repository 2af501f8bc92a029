package dev.seedlog.cli.records;

import dev.seedlog.cli.balance.TopicReassignPartition;
import dev.seedlog.cli.balance.TopicReplicationFactor;
import dev.seedlog.cli.client.CommandGroup;
import picocli.CommandLine.Command;

/** The commands for topics. */
@Command(name = "topic", description = "Creates, lists, describes, changes and deletes topics.",
        subcommands = {TopicCreate.class, TopicList.class, TopicDescribe.class, TopicDelete.class,
            TopicAddPartitions.class, TopicTrim.class, TopicReplicationFactor.class, TopicReassignPartition.class})
public final class TopicCommand extends CommandGroup {

    TopicCommand() {
    }
}
