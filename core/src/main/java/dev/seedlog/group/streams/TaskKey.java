package dev.seedlog.group.streams;

import dev.seedlog.group.modern.Assignment;
import java.util.List;
import java.util.Locale;

/**
 * A subtopology id combined with a task role, such as active or standby. Streams groups use it in place of the topic in
 * an {@link Assignment}.
 */
record TaskKey(Role role, String subtopology) implements Comparable<TaskKey> {

    /** The role in which a task is assigned to a member. */
    enum Role {
        /** The member processes the task's records. */
        ACTIVE,
        /** The member keeps a copy of the task's state. */
        STANDBY,
        /** The member restores the state to take the task over. Only a later Kafka assigns this role. */
        WARMUP
    }

    /** One result for each subtopology with tasks in a role. */
    static <T> List<T> map(Assignment<TaskKey> tasks, Role role, Assignment.TopicMapper<String, T> mapper) {
        return tasks.filter((key, partition) -> key.role == role)
                .mapTopics((key, partitions, epochs) -> mapper.map(key.subtopology, partitions, epochs));
    }

    @Override
    public int compareTo(TaskKey other) {
        return role != other.role ? role.compareTo(other.role) : subtopology.compareTo(other.subtopology);
    }

    @Override
    public String toString() {
        return role == Role.ACTIVE ? subtopology : role.name().toLowerCase(Locale.ROOT) + ":" + subtopology;
    }
}
