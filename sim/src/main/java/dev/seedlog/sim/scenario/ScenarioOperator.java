package dev.seedlog.sim.scenario;

import static java.util.Objects.requireNonNull;

import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.histories.Invocation;
import dev.seedlog.histories.OpValue;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.workload.history.Recorder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reassigns partitions and throttles replication. */
public final class ScenarioOperator {

    private final Story story;
    private final ScenarioAdmin admin;

    ScenarioOperator(Story story, ScenarioAdmin admin) {
        this.story = story;
        this.admin = admin;
    }

    /** Starts to reassign a partition, such as {@code orders-0}, to these nodes. */
    public ScenarioOperator move(String partition, SimulatedNode... nodes) {
        List<Integer> ids = Stream.of(nodes).map(SimulatedNode::id).toList();
        admin.have(partition + " is to be on " + ids, PlacementCalls.reassign(Story.partition(partition), ids));
        return this;
    }

    /** Raises the number of partitions of a topic. */
    public ScenarioOperator grow(String topic, int partitions) {
        admin.have(topic + " has " + partitions + " partitions", TopicCalls.addPartitions(topic, partitions));
        return this;
    }

    /** Requests an unclean leader election, which gives up the replicas that do not run. */
    public ScenarioOperator electUncleanly(String partition) {
        admin.have(partition + " has an unclean election", PlacementCalls.electUnclean(Story.partition(partition)));
        return this;
    }

    /** Deletes the records of a partition before an offset. */
    public ScenarioOperator deleteBefore(String partition, long offset) {
        Recorder recorder = story.recorder();
        int key = requireNonNull(recorder.presentKey(Story.partition(partition)));
        Invocation open = recorder.deletesRecords(key, offset);
        admin.have(partition + " begins at " + offset, RecordCalls.deleteBefore(Story.partition(partition), offset));
        open.ok(new OpValue.Bounds(key, offset, -1));
        return this;
    }

    /** Throttles the replication of a topic. */
    public ScenarioOperator throttle(String topic, long bytesPerSecond) {
        return throttle(topic, "*", String.valueOf(bytesPerSecond));
    }

    /** Removes the throttle. */
    public ScenarioOperator liftThrottle(String topic) {
        return throttle(topic, null, null);
    }

    private ScenarioOperator throttle(String topic, @Nullable String replicas, @Nullable String rate) {
        for (SimulatedNode node : story.cluster().nodes()) {
            if (node.isBroker()) {
                admin.have("node " + node.id() + " has the throttled rate " + rate, ConfigCalls.alterBroker(node.id(),
                        bothWays(".replication.throttled.rate", rate)));
            }
        }
        admin.have(topic + " has the throttled replicas " + replicas, ConfigCalls.alterTopic(topic,
                bothWays(".replication.throttled.replicas", replicas)));
        return this;
    }

    private static Map<String, String> bothWays(String setting, @Nullable String value) {
        Map<String, String> settings = new TreeMap<>();
        settings.put("leader" + setting, value);
        settings.put("follower" + setting, value);
        return settings;
    }
}
