package dev.seedlog.client.admin;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.wire.message.MetadataResponse;
import dev.seedlog.wire.message.MetadataResponse.MetadataResponsePartition;
import dev.seedlog.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * The availability that a cluster would lose if one node stopped now. {@link StopCheck} collects the facts.
 *
 * <p>A partition needs {@code min.insync.replicas} members in its ISR, and the quorum a majority of its voters. A stop
 * that leaves fewer has a cost. It must wait only if another replica lags, because only then is a later stop cheaper.
 * With three replicas and a minimum of two, node 1 must wait while node 3 catches up. A topic with one replica goes
 * offline in each restart of its broker, so it is reported and blocks nothing (strimzi-kafka-operator#2964).
 *
 * @param partitions the partitions that the stop leaves with too few replicas in sync
 * @param quorum present if the stop leaves the quorum without a majority
 */
public record StopCost(SortedMap<TopicPartition, Remainder> partitions, Optional<Remainder> quorum) {

    /**
     * The other replicas of a partition, or the other voters.
     *
     * @param inSync the ids of those that have caught up and respond
     * @param lagging the ids of the rest
     * @param minInSync the number that must be in sync
     */
    public record Remainder(List<Integer> inSync, List<Integer> lagging, int minInSync) {

        private static Remainder without(int nodeId, Collection<Integer> members, IntPredicate isInSync, int min) {
            List<Integer> inSync = new ArrayList<>();
            List<Integer> lagging = new ArrayList<>();
            members.stream().filter(id -> id != nodeId).sorted()
                    .forEach(id -> (isInSync.test(id) ? inSync : lagging).add(id));
            return new Remainder(inSync, lagging, min);
        }

        /** Whether the stop costs less after the others have caught up. */
        public boolean isWorthWaiting() {
            return !lagging.isEmpty();
        }

        private boolean isTooFew() {
            return inSync.size() < minInSync;
        }
    }

    /**
     * Judges the stop of a node.
     *
     * @param minIsr {@code min.insync.replicas} by topic; 1 for a topic that is missing
     * @param liveBrokers the brokers that respond. A killed one stays in its ISRs until it is fenced
     * @param voters the ids of all voters
     * @param caughtUpVoters see {@link QuorumCalls.Quorum#caughtUpSince}
     */
    public static StopCost of(int nodeId, MetadataResponse metadata, Map<String, Integer> minIsr,
            Set<Integer> liveBrokers, List<Integer> voters, Set<Integer> caughtUpVoters) {
        SortedMap<TopicPartition, Remainder> partitions = new TreeMap<>();
        for (MetadataResponseTopic topic : metadata.topics()) {
            String name = requireNonNull(topic.name());
            for (MetadataResponsePartition partition : topic.partitions()) {
                if (!dependsOn(partition, nodeId)) {
                    continue;
                }
                // A leader never demands more replicas than the partition has.
                Remainder rest = Remainder.without(nodeId, partition.replicaNodes(),
                        id -> partition.isrNodes().containsInt(id) && liveBrokers.contains(id),
                        Math.min(minIsr.getOrDefault(name, 1), partition.replicaNodes().size()));
                if (rest.isTooFew()) {
                    partitions.put(new TopicPartition(name, partition.partitionIndex()), rest);
                }
            }
        }
        return new StopCost(partitions, ofQuorum(nodeId, voters, caughtUpVoters));
    }

    /** Whether a partition is online with the node in its ISR. */
    static boolean dependsOn(MetadataResponsePartition partition, int nodeId) {
        return partition.leaderId() >= 0 && partition.isrNodes().containsInt(nodeId);
    }

    static Optional<Remainder> ofQuorum(int nodeId, List<Integer> voters, Set<Integer> caughtUp) {
        Remainder rest = Remainder.without(nodeId, voters, caughtUp::contains, voters.size() / 2 + 1);
        return voters.contains(nodeId) && rest.isTooFew() ? Optional.of(rest) : Optional.empty();
    }

    /** Whether the node can stop now: the stop costs nothing, or as much as at any later time. */
    public boolean canStop() {
        return partitions.values().stream().noneMatch(Remainder::isWorthWaiting)
                && quorum.filter(Remainder::isWorthWaiting).isEmpty();
    }
}
