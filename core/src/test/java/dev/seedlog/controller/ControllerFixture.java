package dev.seedlog.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.budget.MetadataBudget;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.ControllerSettings;
import dev.seedlog.controller.node.BrokerHeartbeatHandler;
import dev.seedlog.controller.node.BrokerRegistrationHandler;
import dev.seedlog.controller.partition.AssignReplicasToDirsHandler;
import dev.seedlog.controller.topic.CreateTopicsHandler;
import dev.seedlog.env.Faults;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.env.UnexpectedFailures;
import dev.seedlog.machine.Command;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.machine.MemoryLog;
import dev.seedlog.machine.RecordingReply;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.StateMachineErrors;
import dev.seedlog.machine.StateMachineRunner;
import dev.seedlog.metadata.BootstrapRecords;
import dev.seedlog.metadata.ImageLoader;
import dev.seedlog.metadata.ImageSnapshot;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.MinIsr;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest.DirectoryData;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest.PartitionData;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest.TopicData;
import dev.seedlog.wire.message.BrokerHeartbeatRequest;
import dev.seedlog.wire.message.BrokerHeartbeatResponse;
import dev.seedlog.wire.message.BrokerRegistrationRequest;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableReplicaAssignment;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopic;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.CreateTopicsResponse.CreatableTopicResult;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.pcollections.TreePMap;

/** An active controller on a log in memory, and the requests of brokers and admins to it. */
public final class ControllerFixture {

    public static final int NODE_ID = 3000;
    public static final String CLUSTER = "test-cluster";
    public static final long SESSION_MS = 9_000;

    public final FakeClock clock = new FakeClock();
    public final TimerQueue timers = new TimerQueue(clock);
    public final MemoryLog<MetadataRecord> log = new MemoryLog<>();
    public final Controller controller;
    public final StateMachineRunner<MetadataRecord> host;

    public ControllerFixture() {
        this(TreePMap.empty(), true, 0);
    }

    public ControllerFixture(MetadataVersion version) {
        this(version, TreePMap.empty(), true, 0);
    }

    public ControllerFixture(TreePMap<String, Short> features, boolean deleteTopicEnable, long rebalanceMs) {
        this(MetadataVersion.LATEST, features, deleteTopicEnable, rebalanceMs);
    }

    private ControllerFixture(MetadataVersion version, TreePMap<String, Short> features,
            boolean deleteTopicEnable, long rebalanceMs) {
        ControllerSettings settings = new ControllerSettings(CLUSTER, NODE_ID, 3, OptionalInt.of(1), MinIsr.of(1),
                deleteTopicEnable, SESSION_MS * 1_000_000,
                new ControllerSettings.Intervals(rebalanceMs * 1_000_000, 0, 0, 0));
        controller = new Controller(settings, new TestSchema(), new SeededRandom(42),
                BootstrapRecords.checkpoint(version, features), SupportedFeatures.CURRENT,
                new MetadataBudget(configs -> Long.MAX_VALUE, Long.MAX_VALUE, clock));
        host = new StateMachineRunner<>(controller, log, StateMachineErrors.CONTROLLER, clock, timers, Faults.NONE,
                UnexpectedFailures.forbidden(), 100);
        host.begin(1);
        host.loaded();
        commit();
    }

    public static ControllerFixture withElr() {
        return new ControllerFixture(TreePMap.<String, Short>empty()
                .plus(SupportedFeatures.ELIGIBLE_LEADER_REPLICAS, (short) 1), true, 0);
    }

    /** Live brokers 0 to {@code count - 1}. */
    public ControllerFixture brokers(int count) {
        for (int id = 0; id < count; id++) {
            start(id);
        }
        return this;
    }

    /** Registers a new process of a broker and unfences it. */
    public long start(int id) {
        long epoch = register(id);
        heartbeat(id);
        return epoch;
    }

    public long register(int id) {
        return respond(BrokerRegistrationHandler.CALL, registration(id, clock.nanoTime() + 1).build()).brokerEpoch();
    }

    public BrokerRegistrationRequest.Builder registration(int id, long incarnation) {
        return BrokerRegistrationRequest.builder().brokerId(id).clusterId(CLUSTER)
                .incarnationId(new Uuid(1_000 + id, incarnation)).logDirs(List.of(directory(id)))
                .features(List.of(BrokerRegistrationRequest.Feature.builder().name(MetadataVersion.FEATURE)
                        .minSupportedVersion((short) 7).maxSupportedVersion(MetadataVersion.LATEST.level()).build(),
                        BrokerRegistrationRequest.Feature.builder().name(SupportedFeatures.ELIGIBLE_LEADER_REPLICAS)
                                .minSupportedVersion((short) 0).maxSupportedVersion((short) 1).build()))
                .listeners(List.of(BrokerRegistrationRequest.Listener.builder().name("PLAINTEXT").host("h" + id)
                        .port(9092).build()));
    }

    /** Like {@link #registration}, but for a broker that runs Seedlog. */
    public BrokerRegistrationRequest.Builder seedlogRegistration(int id, long incarnation) {
        var features = new ArrayList<>(registration(id, incarnation).build().features());
        features.add(BrokerRegistrationRequest.Feature.builder().name(SupportedFeatures.SEEDLOG)
                .maxSupportedVersion((short) 1).build());
        return registration(id, incarnation).features(features);
    }

    public static Uuid directory(int broker) {
        return new Uuid(500, broker);
    }

    public BrokerHeartbeatResponse heartbeat(int id) {
        return respond(BrokerHeartbeatHandler.CALL, beat(id).build());
    }

    public BrokerHeartbeatRequest.Builder beat(int id) {
        return BrokerHeartbeatRequest.builder().brokerId(id).brokerEpoch(image().cluster().broker(id).epoch())
                .currentMetadataOffset(log.endOffset());
    }

    /** Advances the clock and runs the timers. */
    public void pass(long millis) {
        clock.advanceMillis(millis);
        timers.expire();
        commit();
    }

    /** Advances the clock while these brokers send heartbeats every two seconds. */
    public void passWhileAlive(long millis, int... alive) {
        for (long left = millis; left > 0; left -= 2_000) {
            pass(Math.min(left, 2_000));
            for (int id : alive) {
                heartbeat(id);
            }
        }
    }

    public void commit() {
        log.commitAll();
        host.highWatermarkMoved();
    }

    public MetadataImage image() {
        return controller.image();
    }

    /** Reports the directory of a broker's replica. */
    public ErrorCode assign(int broker, Uuid directory, Uuid topicId, int partition) {
        return error(respond(AssignReplicasToDirsHandler.CALL, assignment(broker, directory, topicId, partition))
                .directories().get(0).topics().get(0).partitions().get(0).errorCode());
    }

    public AssignReplicasToDirsRequest assignment(int broker, Uuid directory, Uuid topicId, int partition) {
        return AssignReplicasToDirsRequest.builder().brokerId(broker)
                .brokerEpoch(image().cluster().broker(broker).epoch())
                .directories(List.of(DirectoryData.builder().id(directory).topics(List.of(TopicData.builder()
                        .topicId(topicId).partitions(List.of(PartitionData.builder().partitionIndex(partition)
                                .build()))
                        .build())).build()))
                .build();
    }

    public PartitionImage partition(String topic, int id) {
        return image().topics().topic(topic).partition(id);
    }

    public <Q extends WireMessage, A extends WireMessage> Command<MetadataRecord, A> command(ControllerCall<Q, A> call,
            Q request, short version) {
        return controller.command(call, request, version);
    }

    /** Handles a request in the latest version. */
    public <Q extends WireMessage, A extends WireMessage> A respond(ControllerCall<Q, A> call, Q request) {
        return respond(command(call, request, call.api().highestVersion()));
    }

    public <Q extends WireMessage> Rejection rejection(ControllerCall<Q, ?> call, Q request) {
        return rejection(command(call, request, call.api().highestVersion()));
    }

    public <Q extends WireMessage, A extends WireMessage> RecordingReply<A> submit(ControllerCall<Q, A> call,
            Q request) {
        return submit(command(call, request, call.api().highestVersion()));
    }

    /** Returns the response after the commit. Checks that the log has the same state as the controller. */
    public <A> A respond(Command<MetadataRecord, A> command) {
        RecordingReply<A> reply = submit(command);
        commit();
        verify();
        return reply.response();
    }

    public Rejection rejection(Command<MetadataRecord, ?> command) {
        long before = log.endOffset();
        Rejection rejection = rejected(command);
        assertEquals(before, log.endOffset(), "a rejected command writes no records");
        return rejection;
    }

    private <A> Rejection rejected(Command<MetadataRecord, A> command) {
        RecordingReply<A> reply = submit(command);
        commit();
        return reply.rejection();
    }

    public <A> RecordingReply<A> submit(Command<MetadataRecord, A> command) {
        RecordingReply<A> reply = new RecordingReply<>();
        host.submit(command, clock.nanoTime() + 30_000_000_000L, reply);
        return reply;
    }

    private void verify() {
        ImageLoader broker = new ImageLoader(SupportedFeatures.CURRENT);
        broker.records(0, 1, 0, log.records());
        assertEquals(image(), broker.publish().after(), "the image of a broker");
        assertEquals(image(), ImageSnapshot.image(ImageSnapshot.records(image()), SupportedFeatures.CURRENT),
                "the image after a snapshot");
    }

    public CreateTopicsResponse create(CreatableTopic... topics) {
        return respond(CreateTopicsHandler.CALL, CreateTopicsRequest.builder().topics(List.of(topics)).build());
    }

    /** Requests one topic and returns its result. */
    public CreatableTopicResult createOne(CreatableTopic.Builder topic) {
        return create(topic.build()).topics().get(0);
    }

    public static CreatableTopic.Builder topic(String name, int partitions, int replicas) {
        return CreatableTopic.builder().name(name).numPartitions(partitions).replicationFactor((short) replicas);
    }

    /** A topic whose partitions are on these brokers. */
    public static CreatableTopic.Builder assigned(String name, int[]... brokers) {
        List<CreatableReplicaAssignment> assignments = new ArrayList<>();
        for (int[] ofPartition : brokers) {
            assignments.add(CreatableReplicaAssignment.builder().partitionIndex(assignments.size())
                    .brokerIds(IntList.of(ofPartition)).build());
        }
        return topic(name, -1, -1).assignments(assignments);
    }

    public static int[] on(int... brokers) {
        return brokers;
    }

    public static ErrorCode error(short code) {
        return ErrorCode.forCode(code);
    }
}
