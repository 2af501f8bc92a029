package dev.seedlog.cli.records;

import dev.seedlog.base.LateInit;
import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Table;
import dev.seedlog.cli.client.Topics;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.TopicCalls;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds partitions to a topic. */
@Command(name = "add-partitions", description = {"Adds partitions to a topic.", "",
    "Existing records are not redistributed, so new records may go to a different partition than older records with the"
            + " same key."})
@Examples("seedlog topic add-partitions orders -n 2")
final class TopicAddPartitions extends ClientCommand {

    @Parameters(paramLabel = "TOPIC", description = "The name of the topic.")
    @LateInit
    private String topic;

    @Option(names = {"-n", "--num"}, required = true, paramLabel = "N", description = "The number of new partitions.")
    private int added;

    @Override
    protected void validate() {
        if (added < 1) {
            throw CommandFailure.usage("--num must be at least 1");
        }
    }

    @Override
    protected void run(ClientSession session) {
        int total = (int) Math.min(Integer.MAX_VALUE, (long) Topics.find(session, topic).partitions().size() + added);
        session.change("add partitions to topic '" + topic + "'", TopicCalls.addPartitions(topic, total));
        print(new Table("TOPIC", "PARTITIONS").add(topic, total));
    }
}
