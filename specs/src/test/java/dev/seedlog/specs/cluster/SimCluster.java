package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.contract.ObservedProgram;
import dev.seedlog.env.contract.Script;
import dev.seedlog.metadata.ClusterFeatures;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.ScramCredentialText;
import dev.seedlog.metric.PrometheusText;
import dev.seedlog.node.BrokerProgram;
import dev.seedlog.node.FormatOptions;
import dev.seedlog.node.FormatProgram;
import dev.seedlog.quorum.QuorumObserver;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.request.RequestReader;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.oracle.QuorumWatch;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimOptions;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.frame.ChannelListener;
import dev.seedlog.wire.frame.FrameBuffers;
import dev.seedlog.wire.frame.RequestChannel;
import dev.seedlog.wire.frame.ResponseHandler;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.DescribeQuorumRequest;
import dev.seedlog.wire.message.DescribeQuorumResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import dev.seedlog.wire.sasl.SaslCredentials;
import dev.seedlog.wire.sasl.SaslNetwork;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** Several complete nodes in a simulated world, and a client that can send requests to each of them. */
final class SimCluster {

    static final long SECOND = 1_000_000_000L;
    static final String BOTH = "broker,controller";
    private static final String CLUSTER_ID = "the-cluster";
    private static final String DATA = "/data";
    private static final int CLIENT_PORT = 9092;
    private static final int CONTROLLER_PORT = 9093;
    private static final long PATIENCE_NANOS = 60 * SECOND;
    private static final long CALL_NANOS = 35 * SECOND;
    private static final String BUSY = "The controller has too many requests waiting.";
    private static final int NETWORK_EXCEPTION = 13;
    private static final int CREATE_TOPICS_VERSION = 7;
    private static final int METADATA_VERSION = 12;
    private static final int MAX_RESPONSE_BYTES = 10_000_000;

    /** A node of the cluster. */
    record Member(int id, String roles, SimNode machine) {

        boolean isController() {
            return roles.contains("controller");
        }

        boolean isBroker() {
            return roles.contains("broker");
        }

        HostPort clients() {
            return new HostPort(machine.host(), CLIENT_PORT);
        }

        HostPort controllers() {
            return new HostPort(machine.host(), CONTROLLER_PORT);
        }
    }

    final SimWorld world;
    final List<Member> members = new ArrayList<>();
    private final CommittedMetadata metadata = new CommittedMetadata();
    private final Map<Member, ObservedProgram> running = new LinkedHashMap<>();
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Map<String, String> brokerSettings = new LinkedHashMap<>();
    private final SimNode clientMachine;
    private Script client;
    private int shards = 1;
    private List<MetadataRecord> credentials = List.of();
    private SaslCredentials login;

    /**
     * Creates a cluster whose nodes have these roles and the ids 1, 2 and so on. It is neither formatted nor started.
     */
    SimCluster(long seed, SimOptions options, String... roles) {
        world = new SimWorld(seed, options);
        for (String role : roles) {
            add(role);
        }
        new QuorumWatch(metadata);
        clientMachine = world.node("client");
        clientMachine.start(1, (env, control) -> client = new Script(env, control));
        settings.put("offsets.topic.replication.factor", "1");
        settings.put("transaction.state.log.replication.factor", "1");
        settings.put("transaction.state.log.min.isr", "1");
    }

    /** Adds a node. */
    Member add(String roles) {
        SimNode machine = world.node("node" + (members.size() + 1));
        machine.disk().provide(DATA);
        Member member = new Member(members.size() + 1, roles, machine);
        members.add(member);
        return member;
    }

    /** Adds a node with the id and the roles of another one, on a machine of its own. */
    Member addTwinOf(Member member) {
        SimNode machine = world.node("twin" + member.id());
        machine.disk().provide(DATA);
        return new Member(member.id(), member.roles(), machine);
    }

    /** Sets a configuration of all nodes; null removes it. {@code {id}} is replaced by the id of each node. */
    SimCluster with(String name, String value) {
        settings.put(name, value);
        return this;
    }

    /** Sets a configuration of the brokers that controllers without this role do not have. */
    SimCluster withOfBrokers(String name, String value) {
        brokerSettings.put(name, value);
        return this;
    }

    /** Uses dynamic voters. The configuration only has the addresses of the controllers. */
    SimCluster withChangingVoters() {
        List<String> servers = new ArrayList<>();
        for (Member member : members) {
            if (member.isController()) {
                servers.add(member.controllers().toString());
            }
        }
        return with("controller.quorum.voters", null).with("controller.quorum.bootstrap.servers",
                String.join(",", servers));
    }

    /** Replaces the disk of a node by an empty one. */
    void loseDisk(Member member) {
        member.machine().powerCut();
        member.machine().disk().wipe();
        member.machine().disk().provide(DATA);
    }

    /** Adds the first SCRAM credentials, as {@code --add-scram} does. */
    SimCluster withCredentials(String... texts) {
        SeededRandom random = new SeededRandom(1);
        credentials = Arrays.stream(texts).map(text -> ScramCredentialText.parse(text, random)).toList();
        return this;
    }

    /** Sets the credentials of the client. */
    SimCluster loginAs(SaslCredentials user) {
        login = user;
        return this;
    }

    /** Sets the number of shards of each node. */
    SimCluster withShards(int count) {
        shards = count;
        return this;
    }

    Member member(int id) {
        return members.get(id - 1);
    }

    NodeConfig config(Member member) {
        String host = member.machine().host();
        List<String> listeners = new ArrayList<>();
        if (member.isBroker()) {
            listeners.add("PLAINTEXT://" + host + ":" + CLIENT_PORT);
        }
        if (member.isController()) {
            listeners.add("CONTROLLER://" + host + ":" + CONTROLLER_PORT);
        }
        Map<String, String> all = new LinkedHashMap<>();
        all.put("node.id", String.valueOf(member.id()));
        all.put("process.roles", member.roles());
        all.put("listeners", String.join(",", listeners));
        all.put("controller.listener.names", "CONTROLLER");
        all.put("controller.quorum.voters", voters());
        all.put("log.dirs", DATA);
        all.putAll(settings);
        if (member.isBroker()) {
            all.putAll(brokerSettings);
        }
        all.values().removeIf(Objects::isNull);
        List<ConfigEntry> entries = new ArrayList<>();
        all.forEach((name, value) -> entries.add(new ConfigEntry(name,
                value.replace("{id}", String.valueOf(member.id())), "test")));
        return NodeConfig.of(Config.of(entries));
    }

    private String voters() {
        List<String> voters = new ArrayList<>();
        for (Member member : members) {
            if (member.isController()) {
                voters.add(member.id() + "@" + member.machine().host() + ":" + CONTROLLER_PORT);
            }
        }
        return String.join(",", voters);
    }

    /** Formats the directories as a user does, and starts all nodes. */
    SimCluster start() {
        for (Member member : members) {
            if (member.isController()) {
                format(member, false);
            }
        }
        members.forEach(this::start);
        return this;
    }

    void format(Member member, boolean standalone) {
        format(member, CLUSTER_ID, standalone);
    }

    void format(Member member, String clusterId) {
        format(member, clusterId, false);
    }

    private void format(Member member, String clusterId, boolean standalone) {
        member.machine().start(1, new FormatProgram(config(member), CodecInstances.pureJava(),
                new FormatOptions(clusterId, standalone, false, ClusterFeatures.LATEST, credentials)));
        await(member + " is formatted", () -> !member.machine().running());
        assertEquals(null, member.machine().fatalReason());
    }

    void start(Member member) {
        start(member, metadata);
    }

    void start(Member member, QuorumObserver observer) {
        ObservedProgram program =
                new ObservedProgram(new BrokerProgram(config(member), CodecInstances.pureJava(), observer));
        running.put(member, program);
        member.machine().start(shards, program);
    }

    /** A metric of a node by Kafka's name; 0 if there is none. */
    double metric(int id, String name) {
        return running.get(member(id)).metrics().getOrDefault(name, 0.0);
    }

    /** The metrics of all nodes in the text format of Prometheus. */
    String prometheusText() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (ObservedProgram program : running.values()) {
            try {
                PrometheusText.write(program.report(), out);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    void await(String what, BooleanSupplier condition) {
        assertTrue(world.runUntil(condition, PATIENCE_NANOS), () -> "not within a minute: " + what + describe());
    }

    /**
     * Waits for a condition on metrics. It is only checked every 10 ms, because a report takes much longer than an
     * event.
     */
    void awaitMetric(String what, BooleanSupplier condition) {
        long giveUpAtNanos = world.nowNanos() + PATIENCE_NANOS;
        while (!condition.getAsBoolean()) {
            assertTrue(world.nowNanos() < giveUpAtNanos, () -> "not within a minute: " + what + describe());
            world.runFor(SECOND / 100);
        }
    }

    private String describe() {
        StringBuilder text = new StringBuilder();
        for (Member member : members) {
            text.append("; node ").append(member.id()).append(member.machine().running() ? " runs" : " does not run");
            if (member.machine().fatalReason() != null) {
                text.append(" (").append(member.machine().fatalReason()).append(')');
            }
        }
        return text.toString();
    }

    /** Waits until every running node serves. */
    SimCluster awaitReady() {
        await("all are ready", () -> members.stream()
                .allMatch(member -> !member.machine().running() || member.machine().bootstrap() != null));
        for (Member member : members) {
            assertEquals(null, member.machine().fatalReason());
        }
        return this;
    }

    /** Sends a request on a connection of its own. Returns null if that is closed without a response. */
    <A extends WireMessage> A tryCall(HostPort to, Api api, int version, WireMessage request, RequestReader<A> reader) {
        Call<A> call = begin(to, api, version, request, reader);
        await("a response to " + api + " from " + to, () -> call.over);
        client.submit(env -> call.channel.close(CloseReason.DONE));
        return call.response;
    }

    private <A extends WireMessage> Call<A> begin(HostPort to, Api api, int version, WireMessage request,
            RequestReader<A> reader) {
        Call<A> call = new Call<>(reader);
        client.submit(env -> {
            FrameBuffers buffers = new FrameBuffers(MAX_RESPONSE_BYTES, env.timers());
            call.channel = new RequestChannel(login == null ? env : SaslNetwork.of(env, login), buffers, to,
                    "client", MAX_RESPONSE_BYTES, call);
            if (!call.channel.send(api, (short) version, request, CALL_NANOS, call)) {
                call.onLost(CloseReason.DONE);
            }
        });
        return call;
    }

    /** Sends a request without waiting. {@code then} gets the response, unless the connection is lost. */
    <A extends WireMessage> void callLater(HostPort to, Api api, int version, WireMessage request,
            RequestReader<A> reader, Consumer<A> then) {
        begin(to, api, version, request, reader).then = response -> {
            if (response != null) {
                then.accept(response);
            }
        };
    }

    /** Sends a request, and closes its connection after a time without waiting for the response. */
    void sendAndLeave(HostPort to, Api api, int version, WireMessage request, long stayNanos) {
        Call<WireMessage> call = begin(to, api, version, request, (in, responded) -> null);
        world.runFor(stayNanos);
        client.submit(env -> call.channel.close(CloseReason.DONE));
    }

    /** Sends a request and returns the response. */
    <A extends WireMessage> A call(HostPort to, Api api, int version, WireMessage request, RequestReader<A> reader) {
        A response = tryCall(to, api, version, request, reader);
        assertTrue(response != null, () -> to + " did not answer " + api);
        return response;
    }

    /** Creates a topic with one partition through a broker. Retries, as clients do, if the controller is busy. */
    void createTopic(Member broker, String name) {
        long giveUpAtNanos = world.nowNanos() + PATIENCE_NANOS;
        CreateTopicsResponse.CreatableTopicResult result = create(broker, name);
        while (BUSY.equals(result.errorMessage()) && world.nowNanos() < giveUpAtNanos) {
            world.runFor(SECOND / 10);
            result = create(broker, name);
        }
        assertEquals(0, result.errorCode(), result::toString);
    }

    /** The error of a CreateTopics request. */
    int tryCreateTopic(Member broker, String name) {
        return create(broker, name).errorCode();
    }

    private CreateTopicsResponse.CreatableTopicResult create(Member broker, String name) {
        return call(broker.clients(), Api.CREATE_TOPICS, CREATE_TOPICS_VERSION, creation(name),
                CreateTopicsResponse::read).topics().get(0);
    }

    /** Requests a topic without waiting. The callback gets the error code. */
    void createTopicLater(Member broker, String name, IntConsumer error) {
        begin(broker.clients(), Api.CREATE_TOPICS, CREATE_TOPICS_VERSION, creation(name),
                CreateTopicsResponse::read).then =
                        response -> error
                                .accept(response == null ? NETWORK_EXCEPTION : response.topics().get(0).errorCode());
    }

    private static CreateTopicsRequest creation(String name) {
        CreateTopicsRequest.CreatableTopic topic = CreateTopicsRequest.CreatableTopic.builder().name(name)
                .numPartitions(1).replicationFactor((short) 1).build();
        return CreateTopicsRequest.builder().timeoutMs(30_000).topics(List.of(topic)).build();
    }

    /** Waits until each running broker has the metadata of a topic. */
    void awaitSeen(String topic) {
        for (Member member : members) {
            if (member.isBroker() && member.machine().running()) {
                awaitSeen(member, topic);
            }
        }
    }

    private void awaitSeen(Member broker, String topic) {
        for (int tries = 0; tries < 600; tries++) {
            if (sees(broker, topic)) {
                return;
            }
            world.runFor(SECOND / 10);
        }
        throw new AssertionError("node " + broker.id() + " does not see " + topic + describe());
    }

    boolean sees(Member broker, String topic) {
        MetadataResponse response = tryCall(broker.clients(), Api.METADATA, METADATA_VERSION, MetadataRequest.builder()
                .topics(List.of(MetadataRequest.MetadataRequestTopic.builder().name(topic).build()))
                .allowAutoTopicCreation(false).build(), MetadataResponse::read);
        return response != null && response.topics().get(0).errorCode() == 0;
    }

    MetadataResponse metadata(Member broker) {
        return call(broker.clients(), Api.METADATA, METADATA_VERSION, MetadataRequest.builder().topics(null).build(),
                MetadataResponse::read);
    }

    /** The DescribeQuorum response of a node on one of its listeners. */
    DescribeQuorumResponse.PartitionData quorum(HostPort at) {
        return describeQuorum(at, 2).topics().get(0).partitions().get(0);
    }

    DescribeQuorumResponse describeQuorum(HostPort at, int version) {
        return call(at, Api.DESCRIBE_QUORUM, version, DescribeQuorumRequest.builder()
                .topics(List.of(DescribeQuorumRequest.TopicData.builder().topicName("__cluster_metadata")
                        .partitions(List.of(DescribeQuorumRequest.PartitionData.builder().partitionIndex(0).build()))
                        .build()))
                .build(), DescribeQuorumResponse::read);
    }

    /** Waits for a quorum leader among the running nodes, and returns it. */
    Member awaitLeader() {
        for (int tries = 0; tries < 600; tries++) {
            for (Member member : members) {
                if (member.isController() && member.machine().running()) {
                    DescribeQuorumResponse response = tryCall(member.controllers(), Api.DESCRIBE_QUORUM, 2,
                            DescribeQuorumRequest.builder().topics(List.of(DescribeQuorumRequest.TopicData.builder()
                                    .topicName("__cluster_metadata")
                                    .partitions(List.of(
                                            DescribeQuorumRequest.PartitionData.builder().partitionIndex(0).build()))
                                    .build())).build(),
                            DescribeQuorumResponse::read);
                    if (response != null && response.topics().get(0).partitions().get(0).errorCode() == 0) {
                        return member;
                    }
                }
            }
            world.runFor(SECOND / 10);
        }
        throw new AssertionError("the quorum has no leader" + describe());
    }

    /** A request and its result. */
    private static final class Call<A extends WireMessage> implements ChannelListener, ResponseHandler {
        private final RequestReader<A> reader;
        private RequestChannel channel;
        private A response;
        private Consumer<A> then = told -> {};
        private boolean over;

        private Call(RequestReader<A> reader) {
            this.reader = reader;
        }

        @Override
        public void onResponse(WireReader body, short version) {
            response = reader.read(body, version);
            end();
        }

        @Override
        public void onLost(CloseReason why) {
            end();
        }

        private void end() {
            if (!over) {
                over = true;
                then.accept(response);
            }
        }

        @Override
        public void onConnected() {
            // The request is on its way.
        }

        @Override
        public void onClosed(CloseReason why) {
            end();
        }
    }
}
