package dev.seedlog.specs.broker.tenant;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.client.admin.AclCalls;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.security.AclBinding;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.sim.workload.acl.WorkloadAcls;
import dev.seedlog.sim.workload.hostile.ValidValues;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.sasl.SaslCredentials;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A simulated cluster with ACLs, quotas, client telemetry and tiered storage, and two tenants that have every
 * permission on their own prefix. One of the two brokers leads all partitions, so that clients need no routing.
 *
 * <p>The oracles that read records are disabled, because their allocations would be attributed to the nodes.
 */
final class TenantCluster {

    static final long HEAP_BYTES = 128 << 20;
    static final int SHARDS = 4;
    /** The partition count of the abusive tenant's initial topic. */
    static final int PARTITIONS = 16;
    static final String DEAD_LETTER_TOPIC = "dlq.mallory";
    static final Map<String, String> TIERED = Map.of("remote.storage.enable", "true", "local.retention.bytes", "1",
            "segment.ms", "1000");
    static final Map<String, String> COMPACTED = Map.of("cleanup.policy", "compact", "segment.ms", "1000");

    private static final int BACKGROUND_EVENTS_PER_SECOND = 20_000;
    private static final int SASL_PORT = 9097;
    private static final String SETTINGS = """
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
            super.users=User:ANONYMOUS;User:admin
            delegation.token.secret.key=secret
            seedlog.remote.storage.url=s3://bucket/cluster
            remote.log.manager.task.interval.ms=500
            log.cleaner.backoff.ms=500
            log.cleaner.dedupe.buffer.size=1048576
            log.retention.ms=-1
            metadata.log.max.snapshot.interval.ms=2000
            auto.leader.rebalance.enable=false
            broker.heartbeat.interval.ms=500
            broker.session.timeout.ms=3000
            offsets.topic.num.partitions=4
            transaction.state.log.num.partitions=4
            transaction.state.log.min.isr=1
            share.coordinator.state.topic.num.partitions=4
            share.coordinator.state.topic.min.isr=1
            group.initial.rebalance.delay.ms=0
            group.streams.initial.rebalance.delay.ms=0
            group.share.max.share.sessions=200
            """;

    final SimulatedCluster driver;
    final Tenant abuser;
    final Tenant neighbor;
    final Tenant admin;
    private SimulatedNode leader;

    TenantCluster() {
        this(Map.of());
    }

    TenantCluster(Map<String, String> brokerSettings) {
        SimulatedCluster.Builder builder = ClusterDriver.simulated(1).controllers(1).brokers(2)
                .brokerConfig("seedlog.shards", String.valueOf(SHARDS)).brokerConfig("log.dirs", "/a,/b");
        SETTINGS.lines().map(line -> line.split("=")).forEach(pair -> builder.config(pair[0], pair[1]));
        brokerSettings.forEach(builder::brokerConfig);
        driver = builder.build();
        driver.world().removeObservers();
        driver.oracle().rate().allow(BACKGROUND_EVENTS_PER_SECOND);
        driver.nodes().forEach(node -> node.machine().setMemory(HEAP_BYTES));
        driver.brokers().forEach(TenantCluster::addSaslListener);
        driver.start();
        leader = driver.node(2);
        admin = addTenant("admin", 1);
        abuser = addTenant("mallory", PARTITIONS);
        neighbor = addTenant("alice", 1);
        driver.createTopic(TopicSpec.named(DEAD_LETTER_TOPIC).replicas(2, 3).configs(Map.of(
                "errors.deadletterqueue.group.enable", "true", "max.message.bytes", "2147483647")));
        enableServices();
        driver.node(3).restart();
        awaitReplicated();
    }

    private static void addSaslListener(SimulatedNode broker) {
        String listeners = "PLAINTEXT://" + broker.address() + ",TENANTS://" + broker.host() + ":" + SASL_PORT;
        broker.config("listeners", listeners).config("advertised.listeners", listeners)
                .config("listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,TENANTS:SASL_PLAINTEXT")
                .config("listener.name.tenants.sasl.enabled.mechanisms", "PLAIN")
                .config("listener.name.tenants.plain.sasl.jaas.config", "org.apache.kafka.common.security.plain"
                        + ".PlainLoginModule required username=admin password=x"
                        + " user_admin=x user_mallory=x user_alice=x user_nobody=x;");
    }

    private Tenant addTenant(String user, int partitions) {
        List<AclBinding> acls = new ArrayList<>(WorkloadAcls.tenant(user, user));
        acls.addAll(WorkloadAcls.tenant(user, "dlq." + user));
        assertTrue(driver.call(AclCalls.create(acls)).isOk());
        driver.createTopic(TopicSpec.named(user).partitions(partitions).replicas(2, 3));
        Tenant tenant = new Tenant(this, user);
        assertTrue(tenant.produce(user, partitions, tenant.smallBatch(0)));
        return tenant;
    }

    /** Creates the internal topics, a default quota for client ids that never throttles, and a metrics subscription. */
    private void enableServices() {
        ValidValues values = admin.values("admin");
        admin.call(Api.FIND_COORDINATOR, values);
        values.put((byte) 1, "keyType");
        admin.call(Api.FIND_COORDINATOR, values);
        values.put((byte) 2, "keyType");
        values.put(List.of("admin:" + topicId("admin") + ":0"), "coordinatorKeys");
        admin.call(Api.FIND_COORDINATOR, values);
        values.put(null, "entityName");
        values.put(1e12, "OpData.value");
        for (String quota : List.of("producer_byte_rate", "consumer_byte_rate", "request_percentage")) {
            values.put(quota, "OpData.key");
            assertTrue(Tenant.succeeded(admin.call(Api.ALTER_CLIENT_QUOTAS, values)));
        }
        assertTrue(admin.configure(ConfigResource.CLIENT_METRICS, "all", Map.of("metrics", "*")));
    }

    Uuid topicId(String topic) {
        TopicImage image = driver.metadata().topics().topic(topic);
        return image == null ? Uuid.ZERO : image.id();
    }

    SimulatedNode leader() {
        return leader;
    }

    HostPort saslAddress() {
        return new HostPort(leader.host(), SASL_PORT);
    }

    static SaslCredentials credentials(String user) {
        return new SaslCredentials(SaslMechanism.PLAIN, user, "x", new SeededRandom(1));
    }

    WireClient connect(String user) {
        return driver.connect(saslAddress(), credentials(user));
    }

    /** Restarts the controller and kills the leader. The other broker then leads, while the old leader recovers. */
    void failOverAndRestart() {
        driver.node(1).kill().start().awaitServing();
        leader.kill();
        driver.awaitLeader("admin", 0, 3);
        leader.start().awaitServing();
        leader = driver.node(3);
        awaitReplicated();
    }

    /** Waits until every partition has all replicas in its ISR. */
    private void awaitReplicated() {
        driver.awaitUntil("all replicas are in sync", () -> {
            driver.runFor(Duration.ofMillis(300));
            return driver.metadata().topics().byId().values().stream()
                    .flatMap(topic -> topic.partitions().values().stream())
                    .allMatch(partition -> partition.isr().size() == partition.replicas().size());
        });
    }
}
