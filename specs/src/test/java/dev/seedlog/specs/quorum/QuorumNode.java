package dev.seedlog.specs.quorum;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.controller.BrokerHeartbeatHandler;
import dev.seedlog.controller.BrokerRegistrationHandler;
import dev.seedlog.controller.Controller;
import dev.seedlog.controller.ControllerCall;
import dev.seedlog.controller.ControllerSettings;
import dev.seedlog.controller.MetadataBudget;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.RequestFailures;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.env.Timer;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.directory.DirectoryIdentity;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.BootstrapRecords;
import dev.seedlog.metadata.ClusterFeatures;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.SupportedFeatures;
import dev.seedlog.node.BrokerLifecycle;
import dev.seedlog.node.BrokerRegistration;
import dev.seedlog.node.BrokerTiming;
import dev.seedlog.quorum.ControllerHost;
import dev.seedlog.quorum.Formatting;
import dev.seedlog.quorum.MetadataBootstrap;
import dev.seedlog.quorum.MetadataQuorum;
import dev.seedlog.quorum.QuorumHandlers;
import dev.seedlog.quorum.QuorumSettings;
import dev.seedlog.quorum.QuorumTools;
import dev.seedlog.raft.Endpoints;
import dev.seedlog.raft.RaftTimeouts;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.server.admin.QuorumApis;
import dev.seedlog.server.admission.ConnectionLimits;
import dev.seedlog.server.connection.ConnectionManager;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.pipeline.RequestPipeline;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.BrokerHeartbeatRequest;
import dev.seedlog.wire.message.BrokerRegistrationRequest;
import java.util.ArrayDeque;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Assertions;

/** One process of a node that is only a controller. */
final class QuorumNode implements ShardProgram, LogDirectory.Listener, BrokerLifecycle.Listener {

    static final String DIRECTORY = "/data";
    static final String LISTENER = "CONTROLLER";
    static final int PORT = 9093;
    private static final long WORK_INTERVAL_NANOS = 500_000;

    private final ShardEnv env;
    private final NodeControl control;
    private final QuorumNodeSetup setup;
    private final String host;
    private final LogDirectory directory;
    private final Timer work;
    private final ArrayDeque<Runnable> wanted = new ArrayDeque<>();
    private ConnectionManager connections;
    private BrokerLifecycle lifecycle;
    private ControllerHost controller;
    MetadataQuorum quorum;
    MetadataImage image = MetadataImage.EMPTY;

    QuorumNode(ShardEnv env, NodeControl control, QuorumNodeSetup setup, String host) {
        this.env = env;
        this.control = control;
        this.setup = setup;
        this.host = host;
        this.directory = new LogDirectory(env, DIRECTORY, 100, this);
        this.work = env.timers().create("test work", this::work);
    }

    @Override
    public void start() {
        work.startIn(WORK_INTERVAL_NANOS);
        directory.open(new DirectoryIdentity("cluster", setup.id(),
                new Uuid(env.random().nextLong(), env.random().nextLong())));
    }

    @Override
    public void onOpen(LogDirectory opened) {
        QuorumSettings settings = new QuorumSettings("cluster", setup.id(),
                Endpoints.of(LISTENER, new HostPort(host, PORT)), LISTENER,
                new QuorumSettings.Contacts(setup.staticVoters(), List.of(), false),
                RaftTimeouts.DEFAULT, LogConfig.DEFAULT.withCleanupPolicy(false, false), setup.snapshots());
        QuorumTools tools = QuorumTools.of(new Codecs(CodecInstances.pureJava()), env.timers());
        MetadataBootstrap.prepare(env, directory, settings, tools, Formatting.VOTER,
                BootstrapRecords.checkpoint(ClusterFeatures.LATEST),
                records -> begin(settings, tools, records), why -> control.fatal(5, why));
    }

    private void begin(QuorumSettings settings, QuorumTools tools, List<MetadataRecord> bootstrap) {
        ControllerSettings ofController = new ControllerSettings("cluster", 1, (short) 1, 1, true, 9_000_000_000L,
                ControllerSettings.Intervals.NONE);
        Controller machine = new Controller(ofController, new AnyKeys(), env.random().fork("controller"), bootstrap,
                SupportedFeatures.CURRENT, new MetadataBudget(Long.MAX_VALUE, Long.MAX_VALUE, env.clock()));
        quorum = new MetadataQuorum(env, directory, settings, tools, new MetadataQuorum.Listeners(
                (changed, delta) -> follow(changed), this::register, why -> control.fatal(5, why)));
        controller = quorum.addController(machine, 0);
        ApiTable apis = new ApiTable();
        new QuorumApis(apis).registerReplication(new QuorumHandlers(quorum.driver(), env.probes()));
        connections = new ConnectionManager(env, new ConnectionLimits(10_000_000, 100, 100, -1),
                new RequestPipeline(apis, new RequestFailures(env.clock(), env.probes())));
        connections.listen(LISTENER, new HostPort(host, PORT), false);
        quorum.start();
    }

    private void follow(MetadataImage changed) {
        image = changed;
        if (lifecycle != null) {
            lifecycle.onMetadata(changed);
        }
    }

    /** Registers a broker in this process with its controller. */
    private void register() {
        if (setup.staticVoters().size() == 0) {
            lifecycle = new BrokerLifecycle(env, setup.id(), controller, quorum::appliedOffset,
                    this::registration, BrokerTiming.DEFAULT, this);
            lifecycle.start();
            lifecycle.readyToUnfence();
        }
    }

    private BrokerRegistration registration() {
        return new BrokerRegistration(setup.id(), "cluster", List.of(
                BrokerRegistrationRequest.Listener.builder().name("PLAINTEXT").host(host).port(9092).build()), null,
                List.of(directory.directoryId()), BrokerRegistration.previousEpoch(List.of(directory),
                        image, setup.id()));
    }

    /** Registers another process with this broker's directory, as after a power failure, in one of the next turns. */
    void registerOtherProcess() {
        BrokerRegistration own = registration();
        submit(BrokerRegistrationHandler.CALL, new BrokerRegistration(own.brokerId(), own.clusterId(), own.listeners(),
                null, own.logDirs(), -1).request(new Uuid(7, 7)));
    }

    /** Sends one heartbeat of that process in one of the next turns. */
    void unfenceOtherProcess() {
        submit(BrokerHeartbeatHandler.CALL, BrokerHeartbeatRequest.builder().brokerId(setup.id())
                .brokerEpoch(image.cluster().broker(setup.id()).epoch()).currentMetadataOffset(quorum.appliedOffset())
                .build());
    }

    private <Q extends WireMessage, A extends WireMessage> void submit(ControllerCall<Q, A> call, Q request) {
        wanted.add(() -> controller.submit(call, request, 30_000, new Reply<>() {
            @Override
            public void respond(A response) {
                // The tests read the result in the metadata.
            }

            @Override
            public void reject(Rejection rejection) {
                Assertions.fail(rejection.message());
            }
        }));
    }

    /** Whether the broker is unfenced. */
    boolean serves() {
        return lifecycle != null && lifecycle.state() == BrokerLifecycle.State.RUNNING;
    }

    @Override
    public void onUnfenced() {
        Assertions.assertFalse(image.cluster().broker(setup.id()).fenced(),
                "the broker was notified before it applied the record");
    }

    @Override
    public void onShutdownReady() {
        quorum.shutdown(1_000_000_000L, () -> {
            connections.close();
            directory.closeCleanly(lifecycle == null ? -1 : lifecycle.brokerEpoch(), control::stopped);
        });
    }

    @Override
    public void onFatal(String why) {
        control.fatal(5, why);
    }

    /** Whether this controller is active. */
    boolean active() {
        return controller != null && controller.isActive();
    }

    private void work() {
        while (!wanted.isEmpty()) {
            wanted.poll().run();
        }
        work.startIn(WORK_INTERVAL_NANOS);
    }

    /**
     * Sets a key through the controller in one of the next turns. After the commit, it is added to {@code
     * acknowledged}.
     */
    void set(String key, String value, TreeMap<String, String> acknowledged) {
        wanted.add(() -> ConfigWrite.submit(controller, key, value, () -> acknowledged.put(key, value)));
    }

    /** Writes a snapshot in one of the next turns. */
    void snapshot() {
        wanted.add(() -> quorum.writeSnapshot());
    }

    /** The value of a key in the committed metadata. */
    String get(String key) {
        return image.configs().value(ConfigResource.ALL_BROKERS, key);
    }

    @Override
    public void onOffline(LogDirectory failed, LogDirectoryOffline reason) {
        control.fatal(5, reason.getMessage());
    }

    @Override
    public void onMail(int fromShard, ShardMessage message) {
        throw new AssertionError("there is one shard");
    }

    @Override
    public void endTurn() {
        if (quorum != null) {
            quorum.endTurn();
            connections.endTurn();
        }
    }

    @Override
    public void stop() {
        if (lifecycle == null) {
            onShutdownReady();
        } else {
            lifecycle.beginShutdown();
        }
    }
}
