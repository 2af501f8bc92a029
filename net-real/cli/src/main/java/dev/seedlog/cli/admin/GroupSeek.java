package dev.seedlog.cli.admin;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.cli.client.Position;
import dev.seedlog.cli.client.Table;
import dev.seedlog.cli.client.Topics;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.client.admin.ShareGroupCalls;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Resets the committed offsets of a group, or the start offsets of a share group. */
@Command(name = "seek", description = {"Resets a group's offsets to replay or skip records.",
    "The command shows the new offsets, and commits them only with --execute. The group must have no members.",
    "For a share group, this also clears the delivery state of the affected partitions."})
@Examples({"seedlog group seek billing --to -1h", "seedlog group seek billing --to start --topic orders:0,1 --execute",
    "seedlog group seek workers --share --topic jobs --to start --execute"})
final class GroupSeek extends ClientCommand {

    private static final Pattern SELECTION = Pattern.compile("([^:,]+)(?::(\\d{1,9}(?:,\\d{1,9})*+))?");

    @Parameters(paramLabel = "GROUP", description = "The group id. With --topic, the group need not exist yet.")
    @LateInit
    private String groupId;

    @Option(names = "--to", required = true, paramLabel = "POSITION", converter = Position.Converter.class,
            description = "One of " + Position.FORMS
                    + ". An out-of-range offset is clamped to the partition's start or end.")
    @LateInit
    private Position position;

    @Option(names = {"-t", "--topic"}, paramLabel = "TOPIC[:0,1]", description = "A topic, or some of its partitions;"
            + " repeatable. Default: all topics in which the group has offsets.")
    private List<String> selections = new ArrayList<>();

    @Option(names = "--share", description = "Creates a new group as a share group, instead of a consumer group.")
    private boolean share;

    @Option(names = "--execute", description = "Commits the new offsets.")
    private boolean execute;

    @Override
    protected void validate() {
        selections.forEach(GroupSeek::parse);
    }

    @Override
    protected void run(ClientSession session) {
        GroupFinder groups = new GroupFinder(session);
        GroupCalls.Group group = groups.describe(groupId);
        if (group != null && !group.members().isEmpty()) {
            throw active();
        }
        boolean isShare = group == null ? share : GroupFinder.isShare(group);
        if (share && !isShare) {
            throw CommandFailure.failed("group '" + groupId + "' exists but is not a share group");
        }
        SortedMap<TopicPartition, @Nullable Long> committed = new TreeMap<>();
        if (!isShare) {
            committed.putAll(groups.committedOffsets(groupId));
        } else if (group != null) {
            ShareGroupCalls.Offsets old = groups.shareOffsets(groupId);
            old.errors().keySet().forEach(partition -> committed.put(partition, null));
            old.progress().forEach((partition, progress) -> committed.put(partition,
                    progress.startOffset() < 0 ? null : progress.startOffset()));
        }
        if (selections.isEmpty() && committed.isEmpty()) {
            throw group == null ? groups.notFound(groupId)
                    : CommandFailure.usage("group '" + groupId + "' has no offsets; name its topics with --topic");
        }
        List<TopicPartition> partitions = (selections.isEmpty()
                ? committed.keySet().stream().map(TopicPartition::topic).distinct() : selections.stream())
                .flatMap(selection -> partitions(session, selection).stream()).distinct().toList();
        SortedMap<TopicPartition, Long> offsets = new TreeMap<>();
        position.resolve(session, partitions, false)
                .forEach((partition, resolved) -> offsets.put(partition, resolved.inLog()));
        if (execute) {
            commit(session, isShare ? ShareGroupCalls.resetOffsets(groupId, offsets)
                    : GroupCalls.commitOffsets(groupId, offsets));
        }
        Table table = new Table("TOPIC", "PARTITION", "OLD OFFSET", "NEW OFFSET");
        offsets.forEach((partition, offset) -> table.add(partition.topic(), partition.partition(),
                committed.get(partition), offset));
        print(table);
        if (execute) {
            warn("the new offsets are committed");
        } else {
            warn("nothing was changed; --execute commits these offsets"
                    + (group == null && committed.isEmpty() ? " and creates the group" : ""));
        }
    }

    private void commit(ClientSession session, AdminCall<Void> call) {
        Pending<Void> commit = session.startChange("commit all offsets of group '" + groupId + "'", call);
        if (commit.error() == ErrorCode.UNKNOWN_MEMBER_ID || commit.error() == ErrorCode.NON_EMPTY_GROUP) {
            // A member has joined since the group was described.
            throw active();
        }
        commit.check();
    }

    private CommandFailure active() {
        return CommandFailure.failed("group '" + groupId + "' has members, which would overwrite the offsets; stop its"
                + " consumers first, and wait for the sessions of killed consumers to time out");
    }

    private static Matcher parse(String selection) {
        Matcher parts = SELECTION.matcher(selection);
        if (!parts.matches()) {
            throw CommandFailure.usage("--topic '" + selection + "' must have the form orders or orders:0,1");
        }
        return parts;
    }

    private static List<TopicPartition> partitions(ClientSession session, String selection) {
        Matcher parts = parse(selection);
        return Topics.partitions(Topics.find(session, parts.group(1)), parts.group(2) == null ? List.of()
                : Arrays.stream(parts.group(2).split(",")).map(Integer::valueOf).toList());
    }
}
