package dev.seedlog.sim.workload.fuzz;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.admin.AclCalls;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.AdminListener;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.metadata.security.AclBinding;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.sim.workload.acl.WorkloadAcls;
import dev.seedlog.sim.workload.client.ActingShard;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts a random fuzzing action a few times per second. The fuzzer changes only resources with its own prefix, so the
 * other clients' histories must remain valid. Any exception in a request handler also fails the run.
 */
public final class FuzzProgram implements NodeProgram {

    /** The name of the client and its user. */
    public static final String NAME = "fuzzer";
    /** The prefix of the topics that this client creates, explicitly or automatically. */
    public static final String TOPIC_PREFIX = FuzzClient.PREFIX;
    /** The setting that marks a run with this client. */
    public static final String CONNECTION_LIMIT = "max.connections.per.ip";

    private static final long MEAN_PAUSE_NANOS = Nanos.ofMillis(600);
    private static final int MEMORY_BYTES_PER_SHARD = 2_000_000;

    private final Workload workload;
    private final ClientSettings settings;
    private final List<HostPort> controllers;

    public FuzzProgram(Workload workload, ClientSettings settings, List<HostPort> controllers) {
        this.workload = workload;
        this.settings = settings;
        this.controllers = controllers;
    }

    /** Adds resource limits, and therefore this client, to half of the runs that have an authorizer. */
    public static void configure(RandomSource random, int shards, Map<String, String> node) {
        if (random.nextInt(2) == 0) {
            node.put(CONNECTION_LIMIT, String.valueOf(ConnectionBurst.MAX_CONNECTIONS));
            node.put("connections.max.idle.ms", "30000");
            node.put("max.connection.creation.rate", "100");
            node.putIfAbsent("socket.request.max.bytes", String.valueOf(MEMORY_BYTES_PER_SHARD));
            node.putIfAbsent("queued.max.request.bytes", String.valueOf(shards * MEMORY_BYTES_PER_SHARD));
        }
    }

    @Override
    public ShardProgram createShard(ShardEnv env, NodeControl control) {
        List<Consumer<FuzzClient>> actions = new ArrayList<>(List.of(MalformedBatches::send, TelemetryPushes::send,
                OAuthTokens::tryInvalidToken, new ConnectionBurst(), new StaleNodeRequests(controllers)));
        FuzzDictionary.ALL.forEach(dictionary -> actions.add(client -> new RandomRequests(client, dictionary).start()));
        return new Shard(env, control, actions);
    }

    /** The client's logic, which runs on a single event loop. */
    private final class Shard extends ActingShard<Consumer<FuzzClient>> {
        private final Queue<AdminCall<?>> setup = new ArrayDeque<>();

        private Shard(ShardEnv env, NodeControl control, List<Consumer<FuzzClient>> actions) {
            super(FuzzProgram.this.workload, settings, env, control, NAME, actions, MEAN_PAUSE_NANOS);
        }

        @Override
        protected void prepare() {
            short replicas = workload().plan().topics().get(0).replicas();
            setup.add(TopicCalls.create(FuzzClient.TOPIC, 2, replicas, Map.of("retention.ms", "-1")));
            setup.add(TopicCalls.create(FuzzClient.COMPACTED_TOPIC, 1, replicas, FuzzClient.COMPACTED_CONFIGS));
            setup.add(AclCalls.create(List.of(allow(AclOperation.READ, ResourceType.TOPIC),
                    allow(AclOperation.WRITE, ResourceType.TOPIC), allow(AclOperation.READ, ResourceType.GROUP),
                    allow(AclOperation.DELETE, ResourceType.GROUP),
                    allow(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID))));
        }

        private static AclBinding allow(AclOperation operation, ResourceType type) {
            return WorkloadAcls.allowPrefix(NAME, operation, type, FuzzClient.PREFIX);
        }

        @Override
        protected void act(Consumer<FuzzClient> action) {
            if (setup.isEmpty()) {
                action.accept(new FuzzClient(env(), workload(), random()));
            } else if (isAdminIdle()) {
                setUp(setup.element());
            }
        }

        private <T> void setUp(AdminCall<T> call) {
            admin().call(call, new AdminListener<T>() {
                @Override
                public void onDone(@Nullable T result) {
                    setup.remove();
                }

                @Override
                public void onFailed(ErrorCode error, @Nullable String message, boolean certain) {
                    if (error == ErrorCode.TOPIC_ALREADY_EXISTS) {
                        setup.remove();
                    }
                }
            });
        }

        @Override
        protected void finish() {
            // Every request is checked when its response arrives.
        }
    }
}
