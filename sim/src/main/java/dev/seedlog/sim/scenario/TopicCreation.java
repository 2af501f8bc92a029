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

/** A CreateTopics request with retries. */
public final class TopicCreation {

    private final ScenarioContext story;
    private final TopicPlan plan;
    private final Workload workload;

    TopicCreation(ScenarioContext story, TopicPlan plan) {
        this.story = story;
        this.plan = plan;
        this.workload = story.workload(story.cluster().brokerAddresses(), List.of(plan));
        story.client("setup", new SetupProgram(workload, ScenarioContext.calm()));
        story.cluster().note("topic " + plan.name() + " is asked for");
    }

    /** Expects that the topic is created with all partitions, replicas and leaders. */
    public void expectCreated() {
        story.cluster().awaitUntil("topic " + plan.name() + " is created", workload::topicsCreated,
                () -> "no successful response");
        story.cluster().awaitUntil("topic " + plan.name() + " is as it was asked for", this::complete, this::text);
        TopicImage topic = requireNonNull(story.image().topics().topic(plan.name()));
        story.recorder().withReplicas(plan.replicas());
        for (int i = 0; i < plan.partitions(); i++) {
            story.recorder().key(new TopicPartition(plan.name(), i), topic.id());
        }
        story.topics().add(plan);
    }

    /** Expects no successful response for this time. */
    public TopicCreation expectNotCreated(long forMs) {
        story.cluster().assertHolds(Duration.ofMillis(forMs),
                "no response reports topic " + plan.name() + " as created",
                () -> !workload.topicsCreated(), () -> "a response did");
        return this;
    }

    private boolean complete() {
        TopicImage topic = story.image().topics().topic(plan.name());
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
        TopicImage topic = story.image().topics().topic(plan.name());
        return topic == null ? "it does not exist" : topic.toString();
    }
}
