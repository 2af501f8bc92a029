package dev.seedlog.sim.workload.plan;

import java.util.stream.Stream;

/** The kinds of workload clients, as named in plan files. */
public enum ClientKind {
    /** Sends batches. */
    PRODUCER(ProducerPlan.class),
    /** Reads without a group. */
    CONSUMER(ConsumerPlan.class),
    /** Reads in a group. */
    MEMBER(MemberPlan.class),
    /** Writes in transactions. */
    WRITER(TransactionPlan.Writer.class),
    /** Transforms records exactly once. */
    PIPELINE(TransactionPlan.Pipeline.class),
    /** Appends to lists and reads them, in transactions. */
    LISTS(TransactionPlan.ListClient.class),
    /** Changes topics and groups. */
    ADMIN(AdminPlan.class),
    /** Changes replicas, voters and features. */
    OPERATOR(ClusterPlan.class),
    /** Processes records in a share group. */
    WORKER(WorkerPlan.class),
    /** Configures a share group, and follows or resets its progress. */
    QUEUE(QueuePlan.class);

    private final Class<? extends ClientPlan> type;

    ClientKind(Class<? extends ClientPlan> type) {
        this.type = type;
    }

    /** The kind of a client. */
    public static ClientKind of(ClientPlan client) {
        return Stream.of(values()).filter(kind -> kind.type.isInstance(client)).findFirst().orElseThrow();
    }

    /** Whether its clients administer the cluster. They name no topics, and are never killed. */
    public boolean isAdministrator() {
        return this == ADMIN || this == OPERATOR || this == QUEUE;
    }
}
