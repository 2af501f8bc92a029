package dev.seedlog.sim.workload.plan;

import dev.seedlog.client.ClientSettings;
import java.util.List;

/** Describes the behavior of one client in a workload. */
public sealed interface ClientPlan
        permits ProducerPlan, ConsumerPlan, MemberPlan, TransactionPlan, AdminPlan, ClusterPlan, WorkerPlan, QueuePlan {

    /** The settings of its connections. */
    ClientSettings client();

    /** The name of the client and of its host. */
    default String id() {
        return client().clientId();
    }

    /** The topics that it names. Administrators and operators use all topics, and name none. */
    default List<String> topics() {
        return List.of();
    }
}
