package dev.seedlog.cli.records;

import static java.util.Objects.requireNonNullElse;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Confirmation;
import dev.seedlog.cli.client.Position;
import dev.seedlog.cli.client.Table;
import dev.seedlog.cli.client.Topics;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.RecordCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes the oldest records of a topic. */
@Command(name = "trim", description = "Deletes the records of a topic before an offset or a time.")
@Examples("seedlog topic trim orders --before -7d --dry-run")
final class TopicTrim extends ClientCommand {

    @Parameters(paramLabel = "TOPIC", description = "The name of the topic.")
    @LateInit
    private String topic;

    @Option(names = "--before", required = true, paramLabel = "POSITION", converter = Position.Converter.class,
            description = "The first record to keep: " + Position.FORMS + ".")
    @LateInit
    private Position before;

    @Option(names = {"-p", "--partitions"}, split = ",", paramLabel = "N", description = "Only these partitions.")
    private @Nullable List<Integer> partitions;

    @Option(names = "--dry-run", description = "Shows the new start offsets, and deletes nothing.")
    private boolean dryRun;

    @Mixin
    private Confirmation confirmation = new Confirmation();

    @Override
    protected void validate() {
        if (partitions != null && partitions.isEmpty()) {
            throw CommandFailure.usage("--partitions names no partition");
        }
    }

    @Override
    protected void run(ClientSession session) {
        SortedMap<TopicPartition, Position.Resolved> positions = before.resolve(session,
                Topics.partitions(Topics.find(session, topic), requireNonNullElse(partitions, List.of())), false);
        positions.forEach((partition, position) -> {
            if (position.offset() > position.logEnd()) {
                throw CommandFailure.usage("offset " + position.offset() + " is after the end of " + partition + " at "
                        + position.logEnd() + "; nothing was deleted");
            }
        });
        if (!dryRun) {
            confirmation.require(terminal(), interruption(), () -> deletions(positions),
                    "Delete these records of topic '" + topic + "'?");
        }
        Table table = new Table("PARTITION", "OLD-START", "NEW-START", "END");
        List<CommandFailure> failures = new ArrayList<>();
        positions.forEach((partition, position) -> {
            CommandFailure failure = dryRun || position.inLog() == position.logStart() ? null
                    : session.startChange("trim " + partition, RecordCalls.deleteBefore(partition, position.inLog()))
                            .failure();
            if (failure == null) {
                table.add(partition.partition(), position.logStart(), position.inLog(), position.logEnd());
            } else {
                failures.add(failure);
            }
        });
        printOutcome(table, failures);
    }

    private static Table deletions(SortedMap<TopicPartition, Position.Resolved> positions) {
        Table table = new Table("PARTITION", "OFFSETS TO DELETE", "OFFSETS TO KEEP");
        positions.forEach((partition, at) -> {
            if (at.inLog() > at.logStart()) {
                table.add(partition.partition(), at.inLog() - at.logStart(), at.logEnd() - at.inLog());
            }
        });
        return table;
    }
}
