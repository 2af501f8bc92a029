package dev.seedlog.sim.oracle;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.sim.cluster.ChangedPartition;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.oracle.response.Exchange;
import dev.seedlog.sim.oracle.response.WireTap;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.sim.workload.scripted.RackProgram;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ConsumerGroupDescribeResponse;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks the target assignments of the groups of {@link RackProgram} after the second member has joined. The members
 * must have equal numbers of partitions. The first member previously owned every partition, so all balanced assignments
 * are equally sticky, and the uniform assignor must choose an assignment with the best rack locality.
 */
final class AssignmentWatch {
    /** A group starts at epoch 1, so at this epoch nothing has happened except for the two joins. */
    private static final int SECOND_JOIN_EPOCH = 3;

    private final CommittedMetadata metadata;
    private final Recorder recorder;
    /** Locality is not checked for these partitions, because the coordinator may have seen other replicas. */
    private final Set<TopicPartition> reassigned = new HashSet<>();

    private AssignmentWatch(CommittedMetadata metadata, Recorder recorder) {
        this.metadata = metadata;
        this.recorder = recorder;
    }

    static void start(SimWorld world, CommittedMetadata metadata, Recorder recorder) {
        AssignmentWatch watch = new AssignmentWatch(metadata, recorder);
        metadata.whenNewer((before, after) -> ChangedPartition.forEach(before, after, changed -> {
            if (!changed.was().replicas().equals(changed.is().replicas())) {
                watch.reassigned.add(changed.partition());
            }
        }));
        world.observeIo(new WireTap(world, EnumSet.of(Api.CONSUMER_GROUP_DESCRIBE), 1 << 16, watch::onSent));
    }

    private void onSent(Exchange exchange) {
        if (exchange.response() instanceof ConsumerGroupDescribeResponse response) {
            response.groups().stream().filter(group -> group.groupId().startsWith(RackProgram.NAME)
                    && group.assignmentEpoch() == SECOND_JOIN_EPOCH && group.members().size() == 2)
                    .forEach(this::check);
        }
    }

    private void check(ConsumerGroupDescribeResponse.DescribedGroup group) {
        ConsumerGroupDescribeResponse.Member first = group.members().get(0);
        ConsumerGroupDescribeResponse.Member second = group.members().get(1);
        boolean isUniform = group.assignorName().equals("uniform");
        if (Math.abs(target(first).size() - target(second).size()) > 1
                || !Collections.disjoint(target(first), target(second))) {
            report(group, "is unbalanced or overlaps");
        }
        List<Integer> firstGains = localityGains(first, second);
        List<Integer> secondGains = localityGains(second, first);
        if (isUniform && !firstGains.isEmpty() && !secondGains.isEmpty()) {
            recorder.reachedIf(RunSituation.ASSIGNED_BY_RACK,
                    Collections.min(firstGains) + Collections.min(secondGains) < 0);
            if (Collections.max(firstGains) + Collections.max(secondGains) > 0) {
                report(group, "would have better rack locality if the members swapped two partitions");
            }
        }
    }

    /** For each of the owner's partitions, the change in the number of local partitions if the other member had it. */
    private List<Integer> localityGains(ConsumerGroupDescribeResponse.Member owner,
            ConsumerGroupDescribeResponse.Member other) {
        return target(owner).stream().filter(partition -> !reassigned.contains(partition))
                .map(partition -> Boolean.compare(isLocal(partition, other), isLocal(partition, owner))).toList();
    }

    private boolean isLocal(TopicPartition partition, ConsumerGroupDescribeResponse.Member member) {
        MetadataImage image = metadata.newest();
        return requireNonNull(image.topics().partition(metadata.topicId(partition.topic()), partition.partition()))
                .replicas().stream().flatMap(id -> Stream.ofNullable(image.cluster().broker(id)))
                .anyMatch(broker -> Objects.equals(broker.rack(), member.rackId()));
    }

    private static List<TopicPartition> target(ConsumerGroupDescribeResponse.Member member) {
        return member.targetAssignment().topicPartitions().stream().flatMap(
                topic -> topic.partitions().stream().map(index -> new TopicPartition(topic.topicName(), index)))
                .toList();
    }

    private void report(ConsumerGroupDescribeResponse.DescribedGroup group, String problem) {
        recorder.broken("wrong-assignment", Scope.of(Subject.group(group.groupId())),
                "the target assignment of " + group.groupId() + " " + problem + ": "
                        + group.members().stream().map(member -> member.rackId() + " " + target(member)).toList());
    }
}
