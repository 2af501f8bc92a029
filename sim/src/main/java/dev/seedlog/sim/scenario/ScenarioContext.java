package dev.seedlog.sim.scenario;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.plan.TopicPlan;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import dev.seedlog.simworld.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The state shared by all objects in a scenario: the cluster, the topics and the clients. */
final class ScenarioContext {

    static final long MILLI = 1_000_000;
    static final long SECOND = 1_000 * MILLI;

    private static final ClientSettings CALM = new ClientSettings("calm", 5 * SECOND, 50 * MILLI, SECOND, Map.of());

    private final SimulatedCluster cluster;

    private final List<TopicPlan> topics = new ArrayList<>();
    private final List<Workload> workloads = new ArrayList<>();
    private int clients;

    ScenarioContext(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    SimulatedCluster cluster() {
        return cluster;
    }

    Recorder recorder() {
        return cluster.oracle().recorder();
    }

    /** The topics of the scenario. */
    List<TopicPlan> topics() {
        return topics;
    }

    /** The default partition. */
    TopicPartition firstPartition() {
        if (topics.isEmpty()) {
            throw new IllegalStateException(
                    "the scenario has no topic: create it with Scenario.topic, not with the cluster's builder");
        }
        return new TopicPartition(topics.get(0).name(), 0);
    }

    /** Parses a partition such as {@code orders-0}. */
    static TopicPartition partition(String name) {
        int dash = name.lastIndexOf('-');
        return new TopicPartition(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
    }

    /** The latest committed metadata on any node. */
    MetadataImage image() {
        return cluster.metadata();
    }

    /** The committed state of a partition. */
    @Nullable PartitionImage image(TopicPartition partition) {
        TopicImage topic = image().topics().topic(partition.topic());
        return topic == null ? null : topic.partition(partition.partition());
    }

    /** Describes the committed state of a partition. */
    String text(TopicPartition partition) {
        PartitionImage image = image(partition);
        if (image == null) {
            return partition + " does not exist";
        }
        return partition + ": " + (image.hasLeader() ? "leader " + image.leader() : "no leader") + " in epoch "
                + image.leaderEpoch() + ", ISR " + image.isr() + (image.elr().isEmpty() ? "" : ", ELR " + image.elr());
    }

    /** Starts a client on its own host. */
    SimNode client(String kind, NodeProgram program) {
        return cluster.startClient(kind + "-" + ++clients, program);
    }

    /** A workload for a client that knows these brokers and topics. */
    Workload workload(List<HostPort> bootstrap, List<TopicPlan> known) {
        Workload workload =
                new Workload(bootstrap, new WorkloadPlan(known, List.of()), recorder(), CodecInstances.pureJava());
        workloads.add(workload);
        return workload;
    }

    /** A workload for a client that knows all brokers and topics. */
    Workload workload() {
        return workload(cluster.brokerAddresses(), topics);
    }

    /** Limits a client to one node. */
    void pin(SimNode client, SimulatedNode to) {
        cluster.world().network().partition(List.of(client),
                cluster.nodes().stream().filter(node -> node != to).map(SimulatedNode::machine).toList());
        cluster.note(client.name() + " reaches only " + to);
    }

    /** The default client settings. */
    static ClientSettings calm() {
        return CALM;
    }

    /** Releases native memory. */
    void close() {
        workloads.forEach(Workload::close);
    }

    /** The image of a partition that the scenario has created. */
    PartitionImage requireImage(TopicPartition partition) {
        return requireNonNull(image(partition), () -> "there is no partition " + partition);
    }
}
