package dev.seedlog.specs.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.DescribeConfigsRequest;
import dev.seedlog.wire.message.DescribeConfigsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.Parameter;

/**
 * Gives each test a simulated {@link ClusterDriver} of one node, and a client that is connected to it. The oracle
 * checks the cluster after the test.
 */
public abstract class SingleNodeTest {

    private static final int SHARDS = Integer.getInteger("seedlog.test.shards", 1);
    private static final short CREATE_TOPICS_VERSION = 7;
    private static final short DESCRIBE_CONFIGS_VERSION = 4;

    protected SimulatedCluster cluster;
    protected SimulatedNode node;
    /** The methods of this class that start the node replace it by a new connection. */
    protected WireClient client;

    @Parameter
    private int shards = SHARDS;

    /** The numbers of shards for {@link OnOneAndThreeShards}. */
    static IntStream shardCounts() {
        return IntStream.of(SHARDS, 3).distinct();
    }

    /** The number of shards of the node. {@code -Dseedlog.test.shards} runs all tests with another number. */
    protected int shards() {
        return shards;
    }

    /** Adds the settings that all tests of a class need. */
    protected void configure(SimulatedCluster.Builder builder) {
    }

    @BeforeEach
    final void startCluster() {
        SimulatedCluster.Builder builder =
                ClusterDriver.simulated(1).shards(shards()).config("group.initial.rebalance.delay.ms", "0");
        configure(builder);
        cluster = builder.build();
        node = cluster.node(1);
        startAgain();
    }

    @AfterEach
    final void checkCluster() {
        cluster.close();
    }

    /** Starts the node, and connects the client at the first moment at which the node serves. */
    protected final void startAgain() {
        node.start();
        cluster.stepUntil("the node serves", node::isServing);
        client = node.connect();
    }

    /** As {@link #startAgain}, but returns false if the node exits instead of serving. */
    protected final boolean tryStartAgain() {
        node.allowExit().start();
        cluster.stepUntil("the node serves or exits", () -> node.isServing() || !node.isRunning());
        if (node.isRunning()) {
            client = node.connect();
        }
        return node.isRunning();
    }

    /** Restarts the node with more settings, given as alternating names and values. */
    protected final void restartWith(String... settings) {
        for (int i = 0; i < settings.length; i += 2) {
            node.config(settings[i], settings[i + 1]);
        }
        node.stop();
        startAgain();
    }

    /** Creates a topic and returns its id. The configurations are alternating names and values. */
    protected final Uuid createTopic(String name, int partitions, String... configs) {
        List<CreateTopicsRequest.CreatableTopicConfig> own = new ArrayList<>();
        for (int i = 0; i < configs.length; i += 2) {
            own.add(CreateTopicsRequest.CreatableTopicConfig.builder().name(configs[i]).value(configs[i + 1]).build());
        }
        CreateTopicsRequest.CreatableTopic topic = CreateTopicsRequest.CreatableTopic.builder().name(name)
                .numPartitions(partitions).replicationFactor((short) 1).configs(own).build();
        CreateTopicsResponse response = client.call(Api.CREATE_TOPICS, CREATE_TOPICS_VERSION,
                CreateTopicsRequest.builder().timeoutMs(30_000).topics(List.of(topic)).build(),
                CreateTopicsResponse::read);
        assertEquals(0, response.topics().get(0).errorCode(), response.topics().get(0).errorMessage());
        return response.topics().get(0).topicId();
    }

    /** The value of a topic's configuration in the node's response; null if there is no such topic. */
    protected final String describe(String topic, String key) {
        DescribeConfigsResponse.DescribeConfigsResult result = client.call(Api.DESCRIBE_CONFIGS,
                DESCRIBE_CONFIGS_VERSION, DescribeConfigsRequest.builder().resources(List.of(
                        DescribeConfigsRequest.DescribeConfigsResource.builder().resourceType(ConfigResource.TOPIC)
                                .resourceName(topic).configurationKeys(List.of(key)).build()))
                        .build(),
                DescribeConfigsResponse::read).results().get(0);
        return result.errorCode() == 0 ? result.configs().get(0).value() : null;
    }
}
