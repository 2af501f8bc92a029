package dev.seedlog.group.consumer.assignor;

import dev.seedlog.group.consumer.assignor.GroupSpec.Member;
import dev.seedlog.group.consumer.assignor.GroupSpec.Topic;
import java.util.Arrays;
import java.util.List;

/**
 * Maps a group to dense integer indexes, so that assignors can work on arrays. Members, topics and cohorts (sets of
 * members with the same subscription) are identified by their list positions. Partitions are numbered consecutively
 * across all topics.
 */
final class GroupIndex {
    /** Stands for no member, partition or cohort. */
    static final int NONE = -1;

    private final GroupSpec spec;
    private final List<Cohort> cohorts;
    private final int[] firstPartitions;
    private final int[] topicOfPartition;
    private final int[] cohortOfMember;
    private final int[][] cohortsOfTopic;

    GroupIndex(GroupSpec spec) {
        this.spec = spec;
        cohorts = Cohort.allOf(spec);
        cohortOfMember = noneFor(memberCount());
        int[] cohortCounts = new int[topicCount()];
        for (int cohort = 0; cohort < cohorts.size(); cohort++) {
            for (int member : cohorts.get(cohort).members()) {
                cohortOfMember[member] = cohort;
            }
            for (int topic : cohorts.get(cohort).topics()) {
                cohortCounts[topic]++;
            }
        }
        cohortsOfTopic = new int[topicCount()][];
        firstPartitions = new int[topicCount() + 1];
        for (int topic = 0; topic < topicCount(); topic++) {
            cohortsOfTopic[topic] = new int[cohortCounts[topic]];
            int count = cohortCounts[topic] == 0 ? 0 : spec.topics().get(topic).partitionCount();
            firstPartitions[topic + 1] = firstPartitions[topic] + count;
        }
        for (int cohort = cohorts.size() - 1; cohort >= 0; cohort--) {
            for (int topic : cohorts.get(cohort).topics()) {
                cohortsOfTopic[topic][--cohortCounts[topic]] = cohort;
            }
        }
        topicOfPartition = new int[firstPartitions[topicCount()]];
        for (int topic = 0; topic < topicCount(); topic++) {
            Arrays.fill(topicOfPartition, firstPartitions[topic], firstPartitions[topic + 1], topic);
        }
    }

    /** An array that is filled with {@link #NONE}. */
    static int[] noneFor(int length) {
        int[] array = new int[length];
        Arrays.fill(array, NONE);
        return array;
    }

    int memberCount() {
        return spec.members().size();
    }

    int topicCount() {
        return spec.topics().size();
    }

    int partitionCount() {
        return topicOfPartition.length;
    }

    /** The number of partitions to assign, which is 0 for a topic without subscribers. */
    int partitionCount(int topic) {
        return firstPartitions[topic + 1] - firstPartitions[topic];
    }

    int firstPartition(int topic) {
        return firstPartitions[topic];
    }

    int topicOf(int partition) {
        return topicOfPartition[partition];
    }

    Member member(int member) {
        return spec.members().get(member);
    }

    Topic topic(int topic) {
        return spec.topics().get(topic);
    }

    TopicTable topicTable() {
        return new TopicTable(spec.topics());
    }

    List<Cohort> cohorts() {
        return cohorts;
    }

    /** The cohort of a member, or {@link #NONE}. */
    int cohortOf(int member) {
        return cohortOfMember[member];
    }

    /** The cohorts that subscribe to a topic, ascending. */
    int[] cohortsOf(int topic) {
        return cohortsOfTopic[topic];
    }

    /** The number of subscribers of each topic. */
    int[] subscriberCounts() {
        int[] counts = new int[topicCount()];
        for (Cohort cohort : cohorts) {
            for (int topic : cohort.topics()) {
                counts[topic] += cohort.members().length;
            }
        }
        return counts;
    }
}
