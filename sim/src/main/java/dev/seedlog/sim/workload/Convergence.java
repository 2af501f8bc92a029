package dev.seedlog.sim.workload;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.group.GroupProtocol;
import dev.seedlog.sim.workload.client.ReadingProgram;
import dev.seedlog.sim.workload.plan.MemberPlan;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks that consumers and groups reach the end of all partitions after the last write. */
final class Convergence {

    private final List<ReadingProgram> readers;
    private final Map<TopicPartition, Long> ends;

    Convergence(List<ReadingProgram> readers, Map<TopicPartition, Long> ends) {
        this.readers = readers;
        this.ends = ends;
    }

    /** Describes the consumers that are behind the end of a partition, and the groups that are not stable. */
    List<String> missing() {
        List<String> missing = new ArrayList<>();
        Map<String, List<ReadingProgram>> groups = new TreeMap<>();
        for (ReadingProgram reader : readers) {
            if (reader.plan() instanceof MemberPlan member) {
                groups.computeIfAbsent(member.group().groupId(), unseen -> new ArrayList<>()).add(reader);
            } else {
                lagging(reader.plan().id(), reader.positions(), missing);
            }
        }
        groups.forEach((group, all) -> missing(group, all, missing));
        return missing;
    }

    private void missing(String group, List<ReadingProgram> all, List<String> missing) {
        Set<TopicPartition> taken = new TreeSet<>();
        Set<TopicPartition> wanted = new TreeSet<>();
        for (ReadingProgram member : all) {
            if (!member.stable()) {
                missing.add(member.plan().client().clientId() + " of " + group + " has not joined");
            }
            for (TopicPartition partition : member.positions().keySet()) {
                if (!taken.add(partition)) {
                    missing.add(partition + " has two owners in " + group);
                }
                if (!member.plan().topics().contains(partition.topic())) {
                    missing.add(member.plan().id() + " of " + group + " has " + partition + " without a subscription");
                }
            }
            ends.keySet().stream().filter(each -> member.plan().topics().contains(each.topic())).forEach(wanted::add);
            lagging(member.plan().client().clientId() + " of " + group, member.positions(), missing);
        }
        wanted.removeAll(taken);
        if (!wanted.isEmpty()) {
            missing.add(wanted + " have no owner in " + group);
        }
        IntSummaryStatistics sizes = all.stream().mapToInt(member -> member.positions().size()).summaryStatistics();
        if (mustBeBalanced(all) && sizes.getMax() - sizes.getMin() > 1) {
            missing.add("members of " + group + " have " + sizes.getMin() + " to " + sizes.getMax() + " partitions");
        }
    }

    /** Whether all members have equal subscriptions and the assignor {@code uniform}, which is the default. */
    private static boolean mustBeBalanced(List<ReadingProgram> all) {
        Set<String> topics = new TreeSet<>(all.get(0).plan().topics());
        return all.stream().map(member -> (MemberPlan) member.plan())
                .allMatch(plan -> topics.equals(new TreeSet<>(plan.topics())) && EnumSet
                        .of(GroupProtocol.CONSUMER, GroupProtocol.CONSUMER_UNIFORM).containsAll(plan.protocols()));
    }

    private void lagging(String who, Map<TopicPartition, Long> positions, List<String> missing) {
        positions.forEach((partition, position) -> {
            Long end = ends.get(partition);
            // A topic that was created again may have fewer partitions than before. If a transaction was still open at
            // the end offset, its marker is after that.
            if (end != null && position < end) {
                missing.add(who + " is at " + position + " of " + end + " in " + partition);
            }
        });
    }
}
