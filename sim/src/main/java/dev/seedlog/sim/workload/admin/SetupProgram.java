package dev.seedlog.sim.workload.admin;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.client.admin.AdminListener;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.sim.workload.client.ClientShard;
import dev.seedlog.sim.workload.client.Expected;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.RegisterOp;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.sim.workload.plan.QueuePlan;
import dev.seedlog.sim.workload.plan.TopicPlan;
import dev.seedlog.wire.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Configures a workload's share groups and creates the workload's topics, retrying failed requests. */
public final class SetupProgram implements NodeProgram {

    /** The name of this client's host. */
    public static final String NAME = "setup";

    private static final long RETRY_NANOS = 200_000_000;
    private static final long TIMEOUT_NANOS = 30_000_000_000L;

    private final Workload workload;
    private final ClientSettings settings;

    public SetupProgram(Workload workload, ClientSettings settings) {
        this.workload = workload;
        this.settings = settings;
    }

    @Override
    public ShardProgram createShard(ShardEnv env, NodeControl control) {
        return new Shard(workload, settings, env, control);
    }

    /** The client's logic, which runs on a single event loop. */
    private static final class Shard extends ClientShard {

        private final TreeSet<String> missing = new TreeSet<>();
        @LateInit
        private AdminClient admin;

        private Shard(Workload workload, ClientSettings settings, ShardEnv env, NodeControl control) {
            super(workload, settings, env, control);
            missing.addAll(workload.topicNames());
        }

        @Override
        protected void begin() {
            admin = new AdminClient(env(), cluster(), TIMEOUT_NANOS);
            configure(workload().plan().clients(QueuePlan.class));
        }

        /** The groups come first, so a broker that knows a topic has their settings. */
        private void configure(List<QueuePlan> queues) {
            if (queues.isEmpty()) {
                workload().plan().topics().forEach(topic -> create(topic, RegisterOp.created(recorder(), topic)));
                return;
            }
            QueuePlan queue = queues.get(0);
            Timer retry = env().timers().create("configure again", () -> configure(queues));
            admin.call(ConfigCalls.alter(new ConfigResource(ConfigResource.GROUP, queue.groupId()),
                    new TreeMap<>(queue.configs()), SimpleCall.ANY),
                    new Expected<>(recorder(), "configuring " + queue.groupId(), Set.of(),
                            done -> configure(queues.subList(1, queues.size())),
                            (error, certain) -> retry.startIn(RETRY_NANOS)));
        }

        @Override
        protected void end() {
            admin.stop();
        }

        private void create(TopicPlan topic, RegisterOp write) {
            Map<String, String> configs = new LinkedHashMap<>(topic.configs());
            if (workload().hasKafkaBrokers()) {
                // Kafka has this setting only since 4.1.
                configs.remove("internal.segment.bytes");
            }
            admin.call(TopicCalls.create(topic.name(), topic.partitions(), topic.replicas(), configs),
                    new Created(topic, write, env().timers().create("create again", () -> create(topic, write))));
        }

        private void created(String topic) {
            missing.remove(topic);
            if (missing.isEmpty()) {
                workload().setTopicsCreated();
                cluster().stop();
            }
        }

        /** Handles the result for a topic. */
        private final class Created implements AdminListener<Uuid> {
            private final TopicPlan topic;
            private final RegisterOp write;
            private final Timer retry;

            private Created(TopicPlan topic, RegisterOp write, Timer retry) {
                this.topic = topic;
                this.write = write;
                this.retry = retry;
            }

            @Override
            public void onDone(@Nullable Uuid id) {
                write.done();
                created(topic.name());
            }

            @Override
            public void onFailed(ErrorCode error, @Nullable String message, boolean certain) {
                // An earlier request without a response may have created it.
                if (error == ErrorCode.TOPIC_ALREADY_EXISTS) {
                    write.done();
                    created(topic.name());
                    return;
                }
                if (error != ErrorCode.INVALID_REPLICATION_FACTOR && error != ErrorCode.REQUEST_TIMED_OUT) {
                    // Right after a start, no broker may be available.
                    recorder().broken("create-topics", Scope.of(Subject.METADATA_LOG),
                            "creating " + topic.name() + " gets " + error + " ("
                                    + message + ")");
                }
                retry.startIn(RETRY_NANOS);
            }
        }
    }
}
