package dev.seedlog.sim.workload;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.sim.workload.client.ReadingProgram;
import dev.seedlog.sim.workload.plan.MemberPlan;
import java.util.ArrayList;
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
            }
            ends.keySet().stream().filter(each -> member.plan().topics().contains(each.topic())).forEach(wanted::add);
            lagging(member.plan().client().clientId() + " of " + group, member.positions(), missing);
        }
        wanted.removeAll(taken);
        if (!wanted.isEmpty()) {
            missing.add(wanted + " have no owner in " + group);
        }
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
