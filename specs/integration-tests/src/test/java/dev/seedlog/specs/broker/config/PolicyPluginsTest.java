package dev.seedlog.specs.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.controller.config.ConfigOperation;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.simworld.plugin.SimulatedPlugins;
import dev.seedlog.specs.broker.SingleNodeSaslListeners;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslAuthenticateResponse;
import dev.seedlog.wire.message.SaslHandshakeRequest;
import dev.seedlog.wire.message.SaslHandshakeResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Topic creation and configuration change policies, which run while the controller handles other requests. */
class PolicyPluginsTest extends SingleNodeTest {

    private static final short VIOLATION = ErrorCode.POLICY_VIOLATION.code();
    private static final ConfigResource SUBSCRIPTION = new ConfigResource(ConfigResource.CLIENT_METRICS, "all");

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("create.topic.policy.class.name", SimulatedPlugins.CLASS_NAME)
                .config("alter.config.policy.class.name", SimulatedPlugins.CLASS_NAME);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachTopicIsAllowedOrRejectedOnItsOwn(boolean validateOnly) {
        sendCreate(client, validateOnly, "forbidden", "orders");
        assertEquals(List.of(VIOLATION, (short) 0), created(client).stream().map(topic -> topic.errorCode()).toList());
        cluster.runFor(Duration.ofSeconds(1));
        assertNull(cluster.metadata().topics().topic("forbidden"));
        assertEquals(validateOnly, cluster.metadata().topics().topic("orders") == null);
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "\1", "+", "0", "\u0660"})
    void anotherSpellingDoesNotEvadeAPolicy(String prefix) {
        String value = prefix + SimulatedPlugins.FORBIDDEN_NUMBER;
        sendAlter(client, ConfigOperation.SET, "interval.ms", value);
        assertEquals(VIOLATION, altered(client));

        var config = CreateTopicsRequest.CreatableTopicConfig.builder().name("retention.ms").value(value).build();
        var topic = CreateTopicsRequest.CreatableTopic.builder().name("orders").numPartitions(1)
                .replicationFactor((short) 1).configs(List.of(config)).build();
        client.send(Api.CREATE_TOPICS, 7,
                CreateTopicsRequest.builder().timeoutMs(30_000).topics(List.of(topic)).build());
        assertEquals(VIOLATION, created(client).get(0).errorCode());
    }

    @Test
    void aPolicySeesTheParsedResultOfAnAppend() {
        sendAppend(client, SimulatedPlugins.FORBIDDEN_NUMBER + " , " + SimulatedPlugins.FORBIDDEN_NUMBER);
        assertEquals(VIOLATION, altered(client));
    }

    @Test
    void aPolicyThatHangsFailsOnlyItsOwnRequest() {
        WireClient slow = node.connect();
        withSlowPolicy(6, () -> sendCreate(slow, false, "late"));
        createTopic("orders", 1);
        assertFalse(slow.hasResponse());
        assertEquals("The request was not applied, because the create topic policy did not return within 10 s.",
                created(slow).get(0).errorMessage());
        cluster.runFor(Duration.ofSeconds(5));
        assertNull(cluster.metadata().topics().topic("late"));
    }

    @Test
    void aChangeThatWasMadeMeanwhileIsNotOverwritten() {
        WireClient slow = node.connect();
        withSlowPolicy(2, () -> sendAppend(slow, "first"));
        sendAppend(client, "forbidden");
        assertEquals(VIOLATION, altered(client));
        sendAppend(client, "second");
        assertEquals(0, altered(client));
        assertEquals(0, altered(slow));
        cluster.awaitUntil(() -> "second,first".equals(cluster.metadata().configs().value(SUBSCRIPTION, "metrics")));
    }

    @Test
    void anApprovalDoesNotCoverADifferentResult() {
        WireClient slow = node.connect();
        withSlowPolicy(2, () -> sendAppend(slow, "first"));
        sendAppend(client, "second");
        assertEquals(0, altered(client));
        // The policy allows "first", but cannot be asked about "second,first".
        cluster.world().network().disruptDns(node.machine(), 0, true, Nanos.ofSeconds(10));
        assertEquals(ErrorCode.REQUEST_TIMED_OUT.code(), altered(slow));
        assertEquals("second", cluster.metadata().configs().value(SUBSCRIPTION, "metrics"));
    }

    @Test
    void theRequestsOfDisconnectedClientsAreDropped() {
        WireClient gone = node.connect();
        withSlowPolicy(2, () -> sendCreate(gone, false, "abandoned"));
        cluster.resetClientsOf(node);
        cluster.runFor(Duration.ofSeconds(5));
        assertNull(cluster.metadata().topics().topic("abandoned"));
    }

    @Test
    void aForwardingBrokerWaitsForASlowPolicy() {
        SimulatedCluster.Builder builder = ClusterDriver.simulated(1).controllers(1).brokers(1);
        configure(builder);
        try (SimulatedCluster separate = builder.start()) {
            // Each of the three policy calls takes 4 s.
            separate.world().network().disruptDns(separate.node(1).machine(), Nanos.ofSeconds(2), false,
                    Nanos.ofSeconds(60));
            WireClient admin = separate.node(2).connect();
            sendCreate(admin, false, "first", "second", "third");
            created(admin).forEach(topic -> assertEquals(0, topic.errorCode()));
        }
    }

    @Test
    void oneUserCannotBlockTheRequestsOfOthers() {
        SimulatedCluster.Builder builder = SingleNodeSaslListeners.addTo(ClusterDriver.simulated(1))
                .config("sasl.enabled.mechanisms", "PLAIN")
                .config("sasl.jaas.config", SaslMechanism.PLAIN.loginModule() + " required user_eve=x user_bob=x;");
        configure(builder);
        try (SimulatedCluster secured = builder.start()) {
            SimulatedNode broker = secured.node(1);
            List<WireClient> flood = Stream.generate(() -> connectAs(broker, "eve")).limit(256).toList();
            secured.world().network().disruptDns(broker.machine(), Nanos.ofSeconds(2), false, Nanos.ofSeconds(1));
            flood.forEach(eve -> sendCreate(eve, true, "flood"));
            secured.runFor(Duration.ofSeconds(1));

            WireClient bob = connectAs(broker, "bob");
            sendCreate(bob, false, "orders");
            assertEquals(0, created(bob).get(0).errorCode());
            assertEquals(128, flood.stream().filter(eve -> created(eve).get(0).errorCode() == 0).count());
            sendCreate(flood.get(0), true, "later");
            assertEquals(0, created(flood.get(0)).get(0).errorCode());
        }
    }

    private static WireClient connectAs(SimulatedNode broker, String user) {
        WireClient client = broker.connect();
        client.call(Api.SASL_HANDSHAKE, 1, SaslHandshakeRequest.builder().mechanism("PLAIN").build(),
                SaslHandshakeResponse::read);
        BufferSlice message = BufferSlice.of(("\0" + user + "\0x").getBytes(StandardCharsets.UTF_8));
        client.call(Api.SASL_AUTHENTICATE, 2, SaslAuthenticateRequest.builder().authBytes(message).build(),
                SaslAuthenticateResponse::read);
        return client;
    }

    private void withSlowPolicy(int lookupSeconds, Runnable send) {
        cluster.world().network().disruptDns(node.machine(), Nanos.ofSeconds(lookupSeconds), false, Nanos.ofSeconds(1));
        send.run();
        cluster.runFor(Duration.ofSeconds(1));
    }

    private static void sendCreate(WireClient client, boolean validateOnly, String... names) {
        client.send(Api.CREATE_TOPICS, 7, CreateTopicsRequest.builder().timeoutMs(30_000).validateOnly(validateOnly)
                .topics(Stream.of(names).map(name -> CreateTopicsRequest.CreatableTopic.builder().name(name)
                        .numPartitions(-1).replicationFactor((short) -1).build()).toList())
                .build());
    }

    private static List<CreateTopicsResponse.CreatableTopicResult> created(WireClient client) {
        return client.receive(Api.CREATE_TOPICS, 7, CreateTopicsResponse::read).topics();
    }

    private static void sendAppend(WireClient client, String value) {
        sendAlter(client, ConfigOperation.APPEND, "metrics", value);
    }

    private static void sendAlter(WireClient client, ConfigOperation operation, String name, String value) {
        var change = IncrementalAlterConfigsRequest.AlterableConfig.builder().name(name).value(value)
                .configOperation((byte) operation.ordinal()).build();
        var resource = IncrementalAlterConfigsRequest.AlterConfigsResource.builder().resourceType(SUBSCRIPTION.type())
                .resourceName(SUBSCRIPTION.name()).configs(List.of(change)).build();
        client.send(Api.INCREMENTAL_ALTER_CONFIGS, 1,
                IncrementalAlterConfigsRequest.builder().resources(List.of(resource)).build());
    }

    private static short altered(WireClient client) {
        return client.receive(Api.INCREMENTAL_ALTER_CONFIGS, 1, IncrementalAlterConfigsResponse::read).responses()
                .get(0)
                .errorCode();
    }
}
