package dev.seedlog.cli.records;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Position;
import dev.seedlog.cli.client.Topics;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.group.GroupProtocol;
import dev.seedlog.client.group.GroupSettings;
import dev.seedlog.client.range.RangeSettings;
import dev.seedlog.client.range.ShareRangeConsumer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the records of topics. */
@Command(name = "consume", description = {"Prints the records of topics.", "",
    "Without --until or -n, the command waits for new records until Ctrl-C. With --group, it joins a consumer group,"
            + " resumes from the committed offsets, and commits the offsets of printed records.",
    "",
    "With --share, the command joins a share group and acknowledges printed records as accepted. A new share group"
            + " starts at the end of each partition. To read from the beginning, first run:",
    "  seedlog config set --group GROUP share.auto.offset.reset=earliest"})
@Examples({"seedlog consume orders --until end",
    "seedlog consume orders --from -1h -f '%p/%o %k: %v\\n'",
    "seedlog consume orders --group billing -n 10",
    "seedlog consume jobs --share workers -n 1"})
public final class ConsumeCommand extends ClientCommand {

    /** The defaults of Kafka's consumer. */
    private static final int SESSION_TIMEOUT_MS = 45_000;
    private static final int REBALANCE_TIMEOUT_MS = 300_000;
    private static final int HEARTBEAT_INTERVAL_MS = 3_000;
    private static final int AUTO_COMMIT_INTERVAL_MS = 5_000;

    @Parameters(arity = "1..*", paramLabel = "TOPIC", description = "The names of the topics.")
    private List<String> topics = new ArrayList<>();

    @Option(names = "--from", paramLabel = "POSITION", converter = Position.Converter.class,
            description = "The first record of each partition: " + Position.FORMS + ". Default: start. In a group, it"
                    + " only applies to partitions without a committed offset.")
    private @Nullable Position from;

    @Option(names = "--until", paramLabel = "POSITION", converter = Position.Converter.class,
            description = "Stops before this position; 'end' is the end of each partition when the command starts.")
    private @Nullable Position until;

    @Option(names = {"-n", "--num"}, paramLabel = "N", description = "Stops after this many records.")
    private long maxRecords = Long.MAX_VALUE;

    @Option(names = {"-p", "--partitions"}, split = ",", paramLabel = "N", description = "Only these partitions.")
    private List<Integer> partitions = new ArrayList<>();

    @Option(names = {"-g", "--group"}, paramLabel = "GROUP", description = "Joins this consumer group.")
    private @Nullable String group;

    @Option(names = "--group-protocol", paramLabel = "PROTOCOL",
            description = "The protocol of the group member: classic, or consumer (KIP-848). Default: classic.")
    private @Nullable String groupProtocol;

    @Option(names = "--share", paramLabel = "GROUP", description = "Joins this share group (KIP-932).")
    private @Nullable String shareGroup;

    @Option(names = "--read-committed", description = "Skips records from aborted and open transactions, which is the"
            + " default. With --until, the command fails if an open transaction hides committed records.")
    private boolean readCommitted;

    @Option(names = "--read-uncommitted", description = "Also prints records from aborted and open transactions.")
    private boolean readUncommitted;

    @Option(names = {"-f", "--format"}, paramLabel = "FORMAT",
            description = "The output format for each record. Default: '%%v\\n'. " + RecordPrinter.FIELDS)
    private @Nullable String format;

    @LateInit
    private RecordPrinter printer;

    ConsumeCommand() {
    }

    @Override
    protected void validate() {
        printer = new RecordPrinter(terminal(), RecordPrinter.format("--format", format, "%v\n", isJson()));
        if (maxRecords < 1) {
            throw CommandFailure.usage("--num must be at least 1");
        }
        if (readCommitted && readUncommitted) {
            throw CommandFailure.usage("--read-committed and --read-uncommitted are mutually exclusive");
        }
        if (shareGroup != null) {
            validateShare(shareGroup);
        }
        if (group != null && !partitions.isEmpty()) {
            throw CommandFailure.usage("--group and --partitions are mutually exclusive: the group assigns the"
                    + " partitions");
        }
        if (!protocol().isClassic() && group == null) {
            throw CommandFailure.usage("--group-protocol needs --group");
        }
        if (!protocol().isClassic() && until != null) {
            throw CommandFailure.usage("--until needs --group-protocol classic: with the consumer protocol, a member"
                    + " cannot know that it has all its partitions");
        }
    }

    private void validateShare(String groupId) {
        if (groupId.isBlank()) {
            throw CommandFailure.usage("--share needs the id of a group");
        }
        rejectWithShare(group != null, "--group", "a group is either a share group or a consumer group");
        rejectWithShare(groupProtocol != null, "--group-protocol", "share groups have one protocol");
        rejectWithShare(!partitions.isEmpty(), "--partitions", "the group assigns the partitions");
        rejectWithShare(until != null, "--until", "the broker chooses the records; -n limits their number");
        rejectWithShare(from != null, "--from", "all members share one position; 'seedlog group seek " + groupId
                + " --share --topic " + topics.get(0) + " --to POSITION' resets it");
        String level = readCommitted ? "committed" : "uncommitted";
        rejectWithShare(readCommitted || readUncommitted, "--read-" + level, "all members share one isolation level;"
                + " run 'seedlog config set --group " + groupId + " share.isolation.level=read_" + level + "'");
    }

    private static void rejectWithShare(boolean isSet, String option, String reason) {
        if (isSet) {
            throw CommandFailure.usage("--share and " + option + " are mutually exclusive: " + reason);
        }
    }

    private GroupProtocol protocol() {
        return switch (requireNonNullElse(groupProtocol, "classic")) {
            case "classic" -> GroupProtocol.RANGE;
            case "consumer" -> GroupProtocol.CONSUMER;
            default -> throw CommandFailure.usage("--group-protocol must be classic or consumer");
        };
    }

    @Override
    protected void run(ClientSession session) {
        ConsumeRun run = new ConsumeRun(session, printer, this::warn);
        if (shareGroup == null) {
            run.consume(range(session), !readUncommitted);
            return;
        }
        List<String> names = topics.stream().distinct().toList();
        names.forEach(topic -> Topics.find(session, topic));
        run.consume(new ShareRangeConsumer.Settings(shareGroup, names, maxRecords, session.timeout().toNanos()),
                ShareStartHint.fetch(session, shareGroup, names));
    }

    private RangeSettings range(ClientSession session) {
        List<TopicPartition> chosen = topics.stream().distinct()
                .flatMap(topic -> Topics.partitions(Topics.find(session, topic), partitions).stream()).toList();
        SortedMap<TopicPartition, Long> starts = new TreeMap<>();
        // An offset or a time behind an open transaction must not move back to the start of that transaction.
        Position first = requireNonNullElse(from, Position.START);
        first.resolve(session, chosen, !readUncommitted && first.isRelativeToEnd())
                .forEach((partition, at) -> starts.put(partition, at.inLog()));
        SortedMap<TopicPartition, Long> ends = until == null ? new TreeMap<>() : ends(session, until, starts);
        GroupSettings membership = group == null ? null : new GroupSettings(group, null, SESSION_TIMEOUT_MS,
                REBALANCE_TIMEOUT_MS, HEARTBEAT_INTERVAL_MS, protocol(), true, AUTO_COMMIT_INTERVAL_MS);
        return new RangeSettings(starts, ends, maxRecords, partitions.isEmpty() && until == null,
                membership, session.timeout().toNanos());
    }

    private SortedMap<TopicPartition, Long> ends(ClientSession session, Position last,
            SortedMap<TopicPartition, Long> starts) {
        List<TopicPartition> chosen = List.copyOf(starts.keySet());
        SortedMap<TopicPartition, Position.Resolved> wanted = last.resolve(session, chosen, false);
        SortedMap<TopicPartition, Long> ends = new TreeMap<>();
        wanted.forEach((partition, at) -> ends.put(partition, at.offset()));
        if (!readUncommitted) {
            HiddenRecords hidden = new HiddenRecords(session);
            Position.offsets(session, chosen, RecordCalls.LATEST, true).forEach((partition, stable) -> {
                Position.Resolved at = requireNonNull(wanted.get(partition));
                long start = requireNonNull(starts.get(partition));
                // An offset after the end of the log asks to wait for new records.
                if (at.offset() <= at.logEnd()) {
                    ends.put(partition, hidden.reachableEnd(partition,
                            new HiddenRecords.Range(start, at.offset(), stable, at.logEnd())));
                }
            });
        }
        return ends;
    }
}
