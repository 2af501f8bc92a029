package dev.seedlog.specs.cluster.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.controller.call.ClientCall;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.node.NodeRegistrationHandler;
import dev.seedlog.controller.topic.CreateTopicsHandler;
import dev.seedlog.env.Probes;
import dev.seedlog.env.RequestFailures;
import dev.seedlog.env.contract.Script;
import dev.seedlog.forwarding.ControllerChannels;
import dev.seedlog.forwarding.ControllerGateway;
import dev.seedlog.forwarding.ControllerLocation;
import dev.seedlog.forwarding.Envelope;
import dev.seedlog.forwarding.ForwardedQuorumCalls;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.security.AclsImage;
import dev.seedlog.metadata.security.SecurityImage;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.request.ForwardedRequest;
import dev.seedlog.request.Principal;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.request.RequestScheduler;
import dev.seedlog.server.admission.ConnectionLimits;
import dev.seedlog.server.connection.ConnectionManager;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.pipeline.RequestPipeline;
import dev.seedlog.server.service.ApiVersionsHandler;
import dev.seedlog.server.service.ClusterIdentity;
import dev.seedlog.server.service.FeatureFacts;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.engine.SimOptions;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.DescribeQuorumRequest;
import dev.seedlog.wire.message.DescribeQuorumResponse;
import dev.seedlog.wire.message.EnvelopeRequest;
import dev.seedlog.wire.message.EnvelopeResponse;
import dev.seedlog.wire.message.RequestHeader;
import dev.seedlog.wire.message.UnregisterBrokerRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests of a broker to a controller whose responses cannot be encoded, cannot be read, or do not arrive. */
class ForwardingTest {

    private static final HostPort CONTROLLER = new HostPort("controller", 9093);
    private static final long SECOND = 1_000_000_000L;
    private static final int TIMEOUT_MS = 30_000;
    private static final DescribeQuorumRequest ASK_QUORUM = DescribeQuorumRequest.builder().topics(List.of(
            DescribeQuorumRequest.TopicData.builder().topicName("__cluster_metadata").partitions(List.of(
                    DescribeQuorumRequest.PartitionData.builder().partitionIndex(0).build())).build()))
            .build();

    private final SimWorld world = new SimWorld(1, SimOptions.calm());
    private final ApiTable apis = new ApiTable();
    private final List<String> outcomes = new ArrayList<>();
    private Script broker;
    private ControllerChannels channels;
    private ConnectionManager host;
    private HostPort remote = CONTROLLER;
    private ControllerGateway local;
    private MetadataImage image = MetadataImage.EMPTY;

    /** A response that no version can encode. */
    private static DescribeQuorumResponse withoutEncoding() {
        return DescribeQuorumResponse.builder().topics(List.of(DescribeQuorumResponse.TopicData.builder()
                .topicName(null).build())).build();
    }

    /** A message that is not a response. */
    private record Garbage() implements WireMessage {
        @Override
        public void write(WireWriter out, short version) {
            out.writeInt32(-7);
        }

        @Override
        public List<UnknownTaggedField> unknownTaggedFields() {
            return List.of();
        }
    }

    private void start() {
        apis.serve(Api.CREATE_TOPICS, CreateTopicsRequest::read).needsNoPermission().handledBy(
                (context, request) -> context.respond(CreateTopicsResponse.builder().build()));
        new ApiVersionsHandler(apis, () -> image, new FeatureFacts(() -> 0, () -> 0), new ClusterIdentity("cluster", 1))
                .register(apis);
        Script[] controller = new Script[1];
        world.node("controller").start(1, (env, control) -> controller[0] = new Script(env, control));
        world.node("broker").start(1, (env, control) -> broker = new Script(env, control));
        world.runFor(SECOND / 100);
        controller[0].submit(env -> {
            host = new ConnectionManager(env, new ConnectionLimits(1_000_000, 100, 100, -1),
                    new RequestPipeline(apis, new RequestFailures(env.clock(), Probes.NONE)));
            host.listen("CONTROLLER", CONTROLLER, false);
        });
        broker.submit(env -> channels = new ControllerChannels(env, 2, new ControllerLocation() {
            @Override
            public Optional<ControllerGateway> localController() {
                return Optional.ofNullable(local);
            }

            @Override
            public HostPort remoteAddress() {
                return remote;
            }

            @Override
            public int leaderId() {
                return 1;
            }

            @Override
            public String clusterId() {
                return "cluster";
            }

            @Override
            public MetadataImage image() {
                return image;
            }
        }, 9_000, RequestScheduler.ofShard(env.clock(), env.timers(), Probes.NONE)));
        world.runFor(SECOND / 100);
    }

    private <Q extends WireMessage, A extends WireMessage> void ask(String name, ControllerGateway way,
            ControllerCall<Q, A> call, Q request) {
        way.submit(call, request, TIMEOUT_MS, new Reply<A>() {
            @Override
            public void respond(A response) {
                outcomes.add(name + " responded");
            }

            @Override
            public void reject(Rejection rejection) {
                outcomes.add(name + " " + rejection.error());
            }
        });
    }

    private void askQuorumThenTopics() {
        broker.submit(env -> {
            ask("quorum", channels.requests(), ForwardedQuorumCalls.DESCRIBE_QUORUM, ASK_QUORUM);
            ask("topics", channels.requests(), CreateTopicsHandler.CALL, CreateTopicsRequest.builder().build());
        });
        world.runFor(SECOND / 10);
    }

    @Test
    void aResponseWithoutAnEncodingFailsItsRequestAlone() {
        List<Integer> connections = new ArrayList<>();
        apis.serve(Api.DESCRIBE_QUORUM, DescribeQuorumRequest::read)
                .failsWith(ForwardedQuorumCalls.DESCRIBE_QUORUM::failed)
                .needsNoPermission()
                .handledBy((context, request) -> {
                    connections.add(host.connectionCount());
                    context.respond(withoutEncoding());
                });
        start();
        askQuorumThenTopics();
        assertEquals(List.of("quorum responded", "topics responded"), outcomes.stream().sorted().toList());
        assertEquals(1, connections.size(), "it is asked once");
    }

    @Test
    void aResponseThatCannotBeReadFailsItsRequestAlone() {
        apis.serve(Api.UNREGISTER_BROKER, UnregisterBrokerRequest::read).needsNoPermission().handledBy(
                (context, request) -> context.respond(new Garbage()));
        start();
        // Both requests use one connection, so the second response follows the first.
        broker.submit(env -> {
            ask("broker", channels.lifecycle(), NodeRegistrationHandler.UNREGISTER_CALL,
                    UnregisterBrokerRequest.builder().build());
            ask("topics", channels.lifecycle(), CreateTopicsHandler.CALL, CreateTopicsRequest.builder().build());
        });
        world.runFor(SECOND / 10);
        assertEquals(List.of("broker " + ErrorCode.UNKNOWN_SERVER_ERROR, "topics responded"), outcomes);
    }

    @Test
    void aRequestWithoutAnEncodingFailsAlone() {
        start();
        broker.submit(env -> {
            ask("bad", channels.lifecycle(), CreateTopicsHandler.CALL, CreateTopicsRequest.builder().topics(List.of(
                    CreateTopicsRequest.CreatableTopic.builder().name(null).build())).build());
            ask("good", channels.lifecycle(), CreateTopicsHandler.CALL, CreateTopicsRequest.builder().build());
        });
        world.runFor(SECOND / 10);
        assertEquals(List.of("bad " + ErrorCode.UNKNOWN_SERVER_ERROR, "good responded"), outcomes);
    }

    @Test
    void aRequestThatTheControllerDoesNotSupportFailsAlone() {
        start();
        askQuorumThenTopics();
        assertEquals(List.of("quorum " + ErrorCode.UNSUPPORTED_VERSION, "topics responded"), outcomes);
    }

    @Test
    void aRequestThatEndsItsConnectionHoldsUpNoOther() {
        apis.serve(Api.DESCRIBE_QUORUM, DescribeQuorumRequest::read).needsNoPermission()
                .handledBy((context, request) -> context.connection().reject("too large"));
        start();
        askQuorumThenTopics();
        assertEquals(List.of("topics responded"), outcomes);
    }

    /** This controller closes the connection at each Envelope, as it does for one that is too large. */
    @Test
    void requestsOfClientsThatEndTheirConnectionsDoNotBlockAllChannels() {
        apis.serve(Api.ENVELOPE, EnvelopeRequest::read).needsNoPermission()
                .handledBy((context, request) -> context.connection().reject("too large"));
        start();
        broker.submit(env -> {
            for (int i = 0; i < 8; i++) {
                RequestContext client = requestOf("alice");
                ask("large", channels.requests(), new ClientCall<>(CreateTopicsHandler.CALL, client),
                        CreateTopicsRequest.builder().build());
            }
            ask("topics", channels.requests(), CreateTopicsHandler.CALL, CreateTopicsRequest.builder().build());
        });
        world.runFor(5 * SECOND);
        assertEquals(8, Collections.frequency(outcomes, "large " + ErrorCode.REQUEST_TIMED_OUT));
        assertTrue(outcomes.contains("topics responded"));
    }

    @Test
    void aClientsRequestIsNotDecidedByOutdatedAclsWhenItsNodeBecomesTheController() {
        start();
        remote = null;
        RequestContext client = requestOf("alice");
        var call = new ClientCall<>(CreateTopicsHandler.CALL, client);
        CreateTopicsRequest request = CreateTopicsRequest.builder().build();
        broker.submit(env -> ask("before", channels.requests(), call, request));
        world.runFor(SECOND / 10);
        SecurityImage security = image.security();
        image = new MetadataImage(image.features(), image.cluster(), image.topics(), image.configs(), -1,
                new SecurityImage(security.quotas(), new AclsImage(security.acls().byId(),
                        security.acls().all(), security.acls().byGrantee()), security.scram(), security.tokens()),
                image.storage());
        broker.submit(env -> ask("after", channels.requests(), call, request));
        world.runFor(SECOND / 10);

        local = new ControllerGateway() {
            @Override
            public <Q extends WireMessage, A extends WireMessage> void submit(
                    ControllerCall<Q, A> any, short version, Q decided, long timeoutMs, Reply<A> reply) {
                reply.respond(null);
            }
        };
        world.runFor(SECOND);
        assertEquals(List.of("after responded", "before " + ErrorCode.NOT_CONTROLLER),
                outcomes.stream().sorted().toList());
    }

    private static RequestContext requestOf(String user) {
        ClientInfo client = new ClientInfo(new Principal("User", user), new HostPort("127.0.0.1", 1), "CLIENTS");
        return new RequestContext(new ForwardedRequest(client, null), Api.CREATE_TOPICS,
                RequestHeader.builder().build());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneUserCannotOccupyAllChannels(boolean disconnects) {
        apis.serve(Api.ENVELOPE, EnvelopeRequest::read).needsNoPermission().handledBy((context, request) -> {
            if (Envelope.clientOf(request, context.client()).user().equals("User:bob")) {
                context.respond(EnvelopeResponse.ofError(ErrorCode.INVALID_REQUEST));
            }
        });
        start();
        for (int i = 0; i <= 20; i++) {
            String user = i < 20 ? "alice" : "bob";
            RequestContext client = requestOf(user);
            broker.submit(env -> ask(user, channels.requests(), new ClientCall<>(CreateTopicsHandler.CALL, client),
                    CreateTopicsRequest.builder().build()));
            world.runFor(SECOND / 50);
            if (disconnects) {
                broker.submit(env -> client.abandon());
            }
        }
        assertTrue(outcomes.contains("bob " + ErrorCode.INVALID_REQUEST));
    }

    @Test
    void theRequestOfAClientThatHasLeftDoesNotWaitForAController() {
        start();
        remote = null;
        RequestContext client = requestOf("alice");
        broker.submit(env -> {
            ask("left", channels.requests(), new ClientCall<>(CreateTopicsHandler.CALL, client),
                    CreateTopicsRequest.builder().build());
            client.abandon();
        });
        world.runFor(SECOND / 10);
        assertEquals(List.of("left " + ErrorCode.REQUEST_TIMED_OUT), outcomes);
    }

    @Test
    void requestsDoNotWaitForOnesThatTakeLong() {
        List<RequestContext> waiting = new ArrayList<>();
        RequestHandler<DescribeQuorumRequest> slow = (context, request) -> waiting.add(context);
        apis.serve(Api.DESCRIBE_QUORUM, DescribeQuorumRequest::read).needsNoPermission().handledBy(slow);
        start();
        for (int i = 0; i < 3; i++) {
            askQuorumThenTopics();
        }
        assertEquals(List.of("topics responded", "topics responded", "topics responded"), outcomes);
        assertTrue(waiting.size() >= 3);
    }
}
