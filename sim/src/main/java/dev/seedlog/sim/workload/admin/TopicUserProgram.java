package dev.seedlog.sim.workload.admin;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.Nanos;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.client.admin.AdminListener;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.env.Timer;
import dev.seedlog.sim.workload.client.ClientShard;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client that requests metadata for nonexistent topics, so that brokers create them automatically. */
public final class TopicUserProgram implements NodeProgram {

    /** The prefix of its topics. */
    public static final String PREFIX = "used-";

    /** The number of its topics. */
    public static final int TOPICS = 4;
    private static final long TIMEOUT_NANOS = Nanos.ofSeconds(30);
    private static final int LONGEST_PAUSE_MS = 10_000;

    private final Workload workload;
    private final ClientSettings settings;

    public TopicUserProgram(Workload workload, ClientSettings settings) {
        this.workload = workload;
        this.settings = settings;
    }

    @Override
    public ShardProgram createShard(ShardEnv env, NodeControl control) {
        return new Shard(workload, settings, env, control);
    }

    /** A Metadata request for a topic, with automatic creation. */
    private record UseTopic(String topic) implements AdminCall<Void> {
        @Override
        public Api api() {
            return Api.METADATA;
        }

        @Override
        public Target target() {
            return new AnyBroker();
        }

        @Override
        public WireMessage request(short version) {
            return MetadataRequest.builder().topics(List.of(MetadataRequest.MetadataRequestTopic.builder().name(topic)
                    .build())).allowAutoTopicCreation(true).build();
        }

        @Override
        public Response<Void> read(WireReader body, short version) {
            return Response.failed(MetadataResponse.read(body, version).topics().get(0).errorCode(), null);
        }
    }

    /** The client's logic, which runs on a single event loop. */
    private static final class Shard extends ClientShard implements AdminListener<Void> {

        private final RandomSource random;
        private final Timer next;
        @LateInit
        private AdminClient admin;
        private int known;

        private Shard(Workload workload, ClientSettings settings, ShardEnv env, NodeControl control) {
            super(workload, settings, env, control);
            this.random = env.random().fork("topic user");
            this.next = env.timers().create("use a topic", this::use);
        }

        @Override
        protected void begin() {
            admin = new AdminClient(env(), cluster(), TIMEOUT_NANOS);
            use();
        }

        @Override
        protected void end() {
            next.stop();
            admin.stop();
        }

        private void use() {
            if (known < TOPICS && !workload().ending()) {
                admin.call(new UseTopic(PREFIX + known), this);
            }
        }

        @Override
        public void onDone(@Nullable Void nothing) {
            known++;
            next.startIn(Nanos.ofMillis(random.nextInt(LONGEST_PAUSE_MS)));
        }

        @Override
        public void onFailed(ErrorCode error, @Nullable String message, boolean certain) {
            next.startIn(Nanos.ofMillis(random.nextInt(LONGEST_PAUSE_MS) / TOPICS));
        }
    }
}
