package dev.seedlog.cli.records;

import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.Table;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.MetadataCalls;
import dev.seedlog.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.Comparator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists topics. */
@Command(name = "list", aliases = "ls", description = "Lists the topics that the user may describe.")
@Examples({"seedlog topic list", "seedlog topic list -b broker1:9092 --json"})
final class TopicList extends ClientCommand {

    @Option(names = {"-i", "--internal"}, description = "Also lists internal topics, such as __consumer_offsets.")
    private boolean internal;

    @Override
    protected void run(ClientSession session) {
        Table table = new Table("TOPIC", "PARTITIONS", "REPLICAS");
        session.call("list the topics", MetadataCalls.describe(null)).topics().stream()
                .filter(topic -> internal || !topic.isInternal())
                .sorted(Comparator.comparing(topic -> String.valueOf(topic.name())))
                .forEach(topic -> table.add(topic.name(), topic.partitions().size(), replicationFactor(topic)));
        print(table);
    }

    /** The fewest replicas of any partition. A partition has more while it is reassigned. */
    static int replicationFactor(MetadataResponseTopic topic) {
        return topic.partitions().stream().mapToInt(partition -> partition.replicaNodes().size()).min().orElse(0);
    }
}
