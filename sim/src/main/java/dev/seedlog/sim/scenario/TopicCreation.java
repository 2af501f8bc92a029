package dev.seedlog.sim.scenario;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.workload.admin.SetupProgram;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.plan.TopicPlan;
import java.time.Duration;
import java.util.List;

/** A CreateTopics request that a test scenario sends, with retries. */
public final class TopicCreation {

    private final ScenarioContext context;
    private final TopicPlan plan;
    private final Workload workload;

    TopicCreation(ScenarioContext context, TopicPlan plan) {
        this.context = context;
        this.plan = plan;
        this.workload = context.workload(context.cluster().brokerAddresses(), List.of(plan));
        context.client("setup", new SetupProgram(workload, ScenarioContext.calm()));
        context.cluster().note("topic " + plan.name() + " is requested");
    }

    /** Expects that the topic is created with all partitions, replicas and leaders. */
    public void expectCreated() {
        context.cluster().awaitUntil("topic " + plan.name() + " is created", workload::topicsCreated,
                () -> "no successful response");
        context.cluster().awaitUntil("topic " + plan.name() + " matches the creation request", this::complete,
                this::text);
        TopicImage topic = requireNonNull(context.image().topics().topic(plan.name()));
        context.recorder().withReplicas(plan.replicas());
        for (int i = 0; i < plan.partitions(); i++) {
            context.recorder().key(new TopicPartition(plan.name(), i), topic.id());
        }
        context.topics().add(plan);
    }

    /** Expects no successful response for this time. */
    public TopicCreation expectNotCreated(long forMs) {
        context.cluster().assertHolds(Duration.ofMillis(forMs),
                "no response reports topic " + plan.name() + " as created",
                () -> !workload.topicsCreated(), () -> "a response did");
        return this;
    }

    private boolean complete() {
        TopicImage topic = context.image().topics().topic(plan.name());
        if (topic == null || topic.partitionCount() != plan.partitions()) {
            return false;
        }
        for (int i = 0; i < plan.partitions(); i++) {
            PartitionImage partition = requireNonNull(topic.partition(i));
            if (!partition.hasLeader() || partition.replicas().size() != plan.replicas()) {
                return false;
            }
        }
        return true;
    }

    private String text() {
        TopicImage topic = context.image().topics().topic(plan.name());
        return topic == null ? "it does not exist" : topic.toString();
    }
}
