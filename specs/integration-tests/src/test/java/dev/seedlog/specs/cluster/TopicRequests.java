package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.CreateTopicsResponse.CreatableTopicResult;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import java.util.List;

/**
 * CreateTopics and Metadata requests to one broker, for tests in which it matters which broker forwards or responds.
 */
public final class TopicRequests {

    private static final String BUSY = "The controller has too many requests waiting.";
    private static final int CREATE_TOPICS_VERSION = 7;
    private static final int METADATA_VERSION = 12;

    private TopicRequests() {
    }

    /** Creates a topic with one replica. The first attempt must succeed. */
    public static void createTopicThrough(SimulatedNode broker, String name) {
        assertCreated(create(broker, name));
    }

    /** As {@link #createTopicThrough}, but returns false if the controller asks for a retry, as some seeds make it. */
    public static boolean createTopicUnlessBusy(SimulatedNode broker, String name) {
        CreatableTopicResult result = create(broker, name);
        if (BUSY.equals(result.errorMessage())) {
            return false;
        }
        assertCreated(result);
        return true;
    }

    private static void assertCreated(CreatableTopicResult result) {
        assertEquals(0, result.errorCode(), result::toString);
    }

    /** Requests a topic with one replica, and returns the error code. */
    public static int tryCreateTopic(SimulatedNode broker, String name) {
        return create(broker, name).errorCode();
    }

    private static CreatableTopicResult create(SimulatedNode broker, String name) {
        try (WireClient client = sendCreation(broker, name)) {
            return receiveCreation(client);
        }
    }

    /** Requests a topic with one replica on a new connection, without waiting for the response. */
    public static WireClient sendCreation(SimulatedNode broker, String name) {
        var topic = CreateTopicsRequest.CreatableTopic.builder().name(name).numPartitions(1)
                .replicationFactor((short) 1).build();
        var request = CreateTopicsRequest.builder().timeoutMs(30_000).topics(List.of(topic)).build();
        WireClient client = broker.connect();
        client.send(Api.CREATE_TOPICS, CREATE_TOPICS_VERSION, request);
        return client;
    }

    /** Waits for the response to {@link #sendCreation}. */
    public static CreatableTopicResult receiveCreation(WireClient client) {
        return client.receive(Api.CREATE_TOPICS, CREATE_TOPICS_VERSION, CreateTopicsResponse::read).topics().get(0);
    }

    /** Waits until the Metadata response of each running broker has a topic. */
    public static void awaitKnownToAllBrokers(SimulatedCluster cluster, String topic) {
        for (SimulatedNode broker : cluster.brokers()) {
            if (broker.isRunning()) {
                cluster.awaitUntil(broker + " knows " + topic, () -> knowsTopic(broker, topic));
            }
        }
    }

    /** Whether a broker responds to a Metadata request for a topic without an error. */
    public static boolean knowsTopic(SimulatedNode broker, String topic) {
        try (WireClient client = broker.connect()) {
            MetadataResponse response =
                    client.tryCall(Api.METADATA, METADATA_VERSION, metadataRequest(topic), MetadataResponse::read);
            return response != null && response.topics().get(0).errorCode() == 0;
        }
    }

    /** A Metadata request that does not create its topic. */
    public static MetadataRequest metadataRequest(String topic) {
        return MetadataRequest.builder()
                .topics(List.of(MetadataRequest.MetadataRequestTopic.builder().name(topic).build()))
                .allowAutoTopicCreation(false).build();
    }

    /** A broker's Metadata response for all topics. */
    public static MetadataResponse metadataOf(SimulatedNode broker) {
        return broker.call(Api.METADATA, METADATA_VERSION, MetadataRequest.builder().topics(null).build(),
                MetadataResponse::read);
    }
}
