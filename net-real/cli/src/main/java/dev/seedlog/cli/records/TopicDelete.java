package dev.seedlog.cli.records;

import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Confirmation;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.cli.client.Position;
import dev.seedlog.cli.client.Table;
import dev.seedlog.cli.client.Topics;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.MetadataCalls;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes topics. */
@Command(name = "delete", description = "Deletes topics with all their records.")
@Examples("seedlog topic delete orders")
final class TopicDelete extends ClientCommand {

    @Parameters(arity = "1..*", paramLabel = "TOPIC", description = "The exact names of the topics.")
    private List<String> topics = new ArrayList<>();

    @Option(names = "--if-exists", description = "Succeeds if a topic does not exist.")
    private boolean ifExists;

    @Option(names = "--force", description = "Allows deleting an internal topic, such as __consumer_offsets.")
    private boolean force;

    @Mixin
    private Confirmation confirmation = new Confirmation();

    @Override
    protected void validate() {
        topics.stream().filter(topic -> !force && InternalTopics.contains(topic)).findFirst().ifPresent(topic -> {
            throw CommandFailure.usage("'" + topic + "' has the state of all groups or transactions, so deleting it"
                    + " needs --force; nothing was deleted");
        });
    }

    @Override
    protected void run(ClientSession session) {
        confirmation.require(terminal(), interruption(), () -> deletions(session),
                "Delete these topics with all their records?");
        Table table = new Table("TOPIC", "STATUS");
        List<CommandFailure> failures = new ArrayList<>();
        for (String topic : topics) {
            Pending<Void> deletion = session.startChange("delete topic '" + topic + "'", TopicCalls.delete(topic));
            CommandFailure failure = deletion.failure();
            boolean isMissing = deletion.error() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
            if (failure == null || (ifExists && isMissing)) {
                table.add(topic, isMissing ? "missing" : "deleted");
            } else {
                failures.add(isMissing ? Topics.missing(session, topic) : failure);
            }
        }
        printOutcome(table, failures);
    }

    /** The topics that may exist. A topic without a leader can be deleted too, although its size is unknown. */
    private Table deletions(ClientSession session) {
        Table table = new Table("TOPIC", "PARTITIONS", "OFFSETS");
        for (MetadataResponseTopic topic : session.call("describe the topics", MetadataCalls.describe(topics))
                .topics()) {
            if (topic.errorCode() != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()) {
                table.add(topic.name(), topic.partitions().size(), offsetCount(session, topic));
            }
        }
        return table;
    }

    private static @Nullable Long offsetCount(ClientSession session, MetadataResponseTopic topic) {
        if (topic.partitions().stream().anyMatch(partition -> partition.leaderId() < 0)) {
            return null;
        }
        try {
            return Position.START.resolve(session, Topics.partitions(topic, List.of()), false).values().stream()
                    .mapToLong(at -> at.logEnd() - at.logStart()).sum();
        } catch (CommandFailure e) {
            if (e.kind() == CommandFailure.Kind.INTERRUPTED) {
                throw e;
            }
            return null;
        }
    }
}
