package dev.seedlog.sim.scenario;

import static java.util.Objects.requireNonNull;

import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.histories.Invocation;
import dev.seedlog.histories.OpValue;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.workload.history.Recorder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Test scenario steps that reassign partitions, throttle replication, and change topics and settings. */
public final class ScenarioOperator {

    private final ScenarioContext context;
    private final ScenarioAdmin admin;

    ScenarioOperator(ScenarioContext context, ScenarioAdmin admin) {
        this.context = context;
        this.admin = admin;
    }

    /** Starts to reassign a partition, such as {@code orders-0}, to these nodes. */
    public ScenarioOperator move(String partition, SimulatedNode... nodes) {
        List<Integer> ids = Stream.of(nodes).map(SimulatedNode::id).toList();
        admin.have(partition + " is being reassigned to " + ids,
                PlacementCalls.reassign(ScenarioContext.partition(partition), ids));
        return this;
    }

    /** Starts to move the leader's replica of a partition to another log directory. */
    public ScenarioOperator moveToDirectory(String partition, String directory) {
        admin.have(partition + " is reassigned to " + directory,
                PlacementCalls.moveToDirectory(ScenarioContext.partition(partition), directory));
        return this;
    }

    /** Raises the number of partitions of a topic. */
    public ScenarioOperator grow(String topic, int partitions) {
        admin.have(topic + " has " + partitions + " partitions", TopicCalls.addPartitions(topic, partitions));
        return this;
    }

    /** Requests an unclean leader election, which stops waiting for the offline replicas. */
    public ScenarioOperator electUncleanly(String partition) {
        admin.have(partition + " has an unclean election",
                PlacementCalls.electUnclean(ScenarioContext.partition(partition)));
        return this;
    }

    /** Deletes the records of a partition before an offset. */
    public ScenarioOperator deleteBefore(String partition, long offset) {
        Recorder recorder = context.recorder();
        int key = requireNonNull(recorder.presentKey(ScenarioContext.partition(partition)));
        Invocation open = recorder.deletesRecords(key, offset);
        admin.have(partition + " begins at " + offset,
                RecordCalls.deleteBefore(ScenarioContext.partition(partition), offset));
        open.ok(new OpValue.Bounds(key, offset, -1));
        return this;
    }

    /** Commits an offset for a group without members. */
    public ScenarioOperator commit(String group, String partition, long offset) {
        admin.have(group + " has the offset " + offset,
                GroupCalls.commitOffset(group, ScenarioContext.partition(partition), offset));
        return this;
    }

    /** Deletes a topic that no client of the scenario uses. */
    public ScenarioOperator deleteTopic(String topic) {
        admin.have(topic + " is deleted", TopicCalls.delete(topic));
        return this;
    }

    /** Changes a dynamic setting of all brokers. */
    public ScenarioOperator configure(String key, String value) {
        admin.have(key + " is " + value,
                ConfigCalls.alter(ConfigResource.ALL_BROKERS, Map.of(key, value), SimpleCall.ANY));
        return this;
    }

    /** Changes a dynamic setting of one broker. */
    public ScenarioOperator configureBroker(SimulatedNode node, String key, String value) {
        admin.have(node + " has " + key + "=" + value, ConfigCalls.alterBroker(node.id(), Map.of(key, value)));
        return this;
    }

    /** Changes a setting of a topic. */
    public ScenarioOperator configureTopic(String topic, String key, String value) {
        admin.have(topic + " has " + key + "=" + value, ConfigCalls.alterTopic(topic, Map.of(key, value)));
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
        for (SimulatedNode node : context.cluster().nodes()) {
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
