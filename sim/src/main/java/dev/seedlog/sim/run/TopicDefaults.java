package dev.seedlog.sim.run;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.event.Subject;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.RoleSettings;
import dev.seedlog.sim.workload.admin.TopicUserProgram;
import dev.seedlog.sim.workload.fuzz.FuzzProgram;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;

/**
 * Checks that new topics take their defaults from the correct node role. Internal topics use the broker's defaults, as
 * do auto-created topics if the broker configures those defaults. All other topics use the controller's defaults.
 */
record TopicDefaults(Plan plan, Recorder recorder) {

    /** Checks the new topics in an image, unless both roles have the same defaults. */
    void look(MetadataImage before, MetadataImage after) {
        if (plan.topology().roles() != null && before.topics() != after.topics()) {
            after.topics().byId().values().stream().filter(topic -> before.topics().topic(topic.id()) == null)
                    .forEach(topic -> check(topic, plan.topology().roles()));
        }
    }

    private void check(TopicImage topic, RoleSettings roles) {
        int replicas = requireNonNull(topic.partition(0)).replicas().size();
        // The fuzzer's Metadata requests can also create topics automatically.
        boolean isAutoCreatedByFuzzer = topic.name().startsWith(FuzzProgram.TOPIC_PREFIX)
                && replicas != plan.topology().replicas();
        if (topic.name().startsWith(TopicUserProgram.PREFIX) || isAutoCreatedByFuzzer) {
            recorder.reached(RunSituation.DEFAULTS_APPLIED);
            check(topic, "partitions", topic.partitionCount(), roles.partitions());
            check(topic, "replicas", replicas, roles.replicas());
        } else if (topic.name().equals("__consumer_offsets")) {
            check(topic, "partitions", topic.partitionCount(),
                    Integer.parseInt(plan.settings().node().get("offsets.topic.num.partitions")));
        } else {
            check(topic, "replicas", replicas, plan.topology().replicas());
        }
    }

    private void check(TopicImage topic, String what, int found, int expected) {
        if (found != expected) {
            recorder.broken("topic-defaults", Scope.of(Subject.topic(topic.name())),
                    topic.name() + " was created with " + found + " " + what
                            + " although the settings specify " + expected);
        }
    }
}
