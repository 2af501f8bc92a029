package dev.seedlog.sim.workload.plan;

/** The actions of an administrator. */
public enum AdminAction {
    /** Deletes a topic, or creates it again. */
    CHURN_TOPIC,
    /** Adds a partition to a topic. */
    ADD_PARTITION,
    /** Writes a topic configuration that the history treats as a register. */
    WRITE_REGISTER,
    /** Reads that configuration. */
    READ_REGISTER,
    /** Changes retention, segment size or the largest batch of a topic. */
    CHANGE_LIMITS,
    /** Deletes the oldest records of a partition. */
    DELETE_RECORDS,
    /** Requests the start and end offset of a partition. */
    LIST_OFFSETS,
    /** Lists the groups and describes one. */
    DESCRIBE_GROUPS,
    /** Deletes a committed offset or an empty group. */
    DELETE_GROUP
}
