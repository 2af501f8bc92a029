package dev.seedlog.cli.admin;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.client.admin.MetadataCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.wire.message.MetadataResponse;
import dev.seedlog.wire.message.MetadataResponse.MetadataResponsePartition;
import dev.seedlog.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Fetches partition end offsets with one request per leader. An offset is unknown if the leader does not respond. */
final class ListedEndOffsets {

    private final ClientSession session;
    private final Map<TopicPartition, Long> offsets = new TreeMap<>();
    private final Set<TopicPartition> existing = new TreeSet<>();
    private final List<CommandFailure> failures = new ArrayList<>();

    private ListedEndOffsets(ClientSession session) {
        this.session = session;
    }

    /** Asks the leaders. A partition that does not exist has no offset, and is no failure. */
    static ListedEndOffsets of(ClientSession session, Set<TopicPartition> partitions) {
        ListedEndOffsets ends = new ListedEndOffsets(session);
        ends.list(ends.byLeader(partitions));
        return ends;
    }

    /** The high watermark; null if it is unknown. */
    @Nullable Long get(TopicPartition partition) {
        return offsets.get(partition);
    }

    boolean exists(TopicPartition partition) {
        return existing.contains(partition);
    }

    /** Why offsets are unknown. */
    List<CommandFailure> failures() {
        return failures;
    }

    private Map<HostPort, List<TopicPartition>> byLeader(Set<TopicPartition> partitions) {
        MetadataResponse metadata = session.call("describe the topics",
                MetadataCalls.describe(partitions.stream().map(TopicPartition::topic).distinct().toList()));
        Map<Integer, HostPort> brokers = Brokers.addresses(metadata);
        Map<HostPort, List<TopicPartition>> byLeader = new LinkedHashMap<>();
        List<TopicPartition> offline = new ArrayList<>();
        for (MetadataResponseTopic topic : metadata.topics()) {
            for (MetadataResponsePartition state : topic.partitions()) {
                TopicPartition partition = new TopicPartition(requireNonNull(topic.name()), state.partitionIndex());
                HostPort leader = brokers.get(state.leaderId());
                if (partitions.contains(partition)) {
                    existing.add(partition);
                    (leader == null ? offline : byLeader.computeIfAbsent(leader, unseen -> new ArrayList<>()))
                            .add(partition);
                }
            }
        }
        if (!offline.isEmpty()) {
            failures.add(new CommandFailure(CommandFailure.Kind.UNAVAILABLE,
                    "cannot " + action(offline) + ": there is no leader"));
        }
        return byLeader;
    }

    private void list(Map<HostPort, List<TopicPartition>> byLeader) {
        Map<List<TopicPartition>, Pending<SortedMap<TopicPartition, Long>>> requests = new LinkedHashMap<>();
        byLeader.forEach((leader, led) -> requests.put(led,
                session.start(action(led), RecordCalls.offsets(leader, led, RecordCalls.LATEST))));
        Map<TopicPartition, Pending<Long>> retries = new TreeMap<>();
        requests.forEach((led, request) -> {
            if (request.succeeds(failures)) {
                offsets.putAll(request.get());
                // The leader of the others has changed. A call about one partition follows it.
                led.stream().filter(partition -> !offsets.containsKey(partition))
                        .forEach(partition -> retries.put(partition, session.start(action(List.of(partition)),
                                RecordCalls.offset(partition, RecordCalls.LATEST))));
            }
        });
        retries.forEach((partition, retry) -> {
            if (retry.succeeds(failures)) {
                offsets.put(partition, retry.get());
            }
        });
    }

    private static String action(List<TopicPartition> partitions) {
        return "get the end offset of " + partitions.get(0)
                + (partitions.size() == 1 ? "" : " and " + (partitions.size() - 1) + " more");
    }
}
