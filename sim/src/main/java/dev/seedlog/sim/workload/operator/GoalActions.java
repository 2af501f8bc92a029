package dev.seedlog.sim.workload.operator;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.env.RandomSource;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.workload.client.Expected;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.plan.ClusterPlan;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.extension.BalancerRequestField;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Simulated operator actions that send requests to the balancer and change the balancer's settings. */
final class GoalActions {

    private static final String AUTOMATIC = BrokerConfigKeys.SEEDLOG_BALANCER_AUTO_ENABLE.name();
    private static final String MAX_MOVES = BrokerConfigKeys.SEEDLOG_BALANCER_MAX_REASSIGNMENTS_PER_BROKER.name();
    private static final String THROTTLE = BrokerConfigKeys.SEEDLOG_BALANCER_THROTTLE_BYTES_PER_SECOND.name();

    /** Other operators and faults change the cluster, so any goal may be out of reach when it arrives. */
    private static final Set<ErrorCode> REJECTIONS = EnumSet.of(ErrorCode.INVALID_REQUEST,
            ErrorCode.INVALID_REPLICATION_FACTOR, ErrorCode.INVALID_REPLICA_ASSIGNMENT,
            ErrorCode.BROKER_ID_NOT_REGISTERED);

    private final Workload workload;
    private final AdminClient admin;
    private final RandomSource random;
    private final ClusterPlan.Shape shape;
    private final Map<String, String> finalLimits;

    GoalActions(Workload workload, AdminClient admin, RandomSource random, ClusterPlan.Shape shape) {
        this.workload = workload;
        this.admin = admin;
        this.random = random;
        this.shape = shape;
        this.finalLimits = new TreeMap<>(Map.of(AUTOMATIC, pick("true", "false"), MAX_MOVES, "5", THROTTLE, "5000000"));
    }

    void submit(BalancerRequestField request) {
        admin.call(BalancerCalls.execute(request), expected(request.toString(), REJECTIONS));
    }

    /** Asks for two or three replicas. With one, a topic would be lost with its disk. */
    void changeSomeFactor() {
        submit(BalancerCalls.ofReplicationFactor(someTopic(), 2 + random.nextInt(2)));
    }

    void moveSomePartition() {
        TopicImage topic = metadata().topics().topic(someTopic());
        if (topic != null) {
            int number = random.nextInt(topic.partitionCount());
            int factor = requireNonNull(topic.partition(number)).assignment().target().size();
            submit(BalancerCalls.ofMove(new TopicPartition(topic.name(), number), shape.someBrokers(factor, random)));
        }
    }

    void changeLimits() {
        alter(switch (random.nextInt(3)) {
            case 0 -> Map.of(AUTOMATIC, pick("true", "false"));
            case 1 -> Map.of(MAX_MOVES, pick("0", "1", "2", "20"));
            default -> Map.of(THROTTLE, pick("500", "5000", "500000"));
        });
    }

    /** Sets limits with which all reassignments end soon. */
    void raiseLimits() {
        if (!hasRaisedLimits()) {
            alter(finalLimits);
        }
    }

    boolean hasRaisedLimits() {
        return metadata().configs().of(ConfigResource.ALL_BROKERS).entrySet().containsAll(finalLimits.entrySet());
    }

    /** Whether the automatic balancer is on after {@link #raiseLimits}. */
    boolean endsAutomatic() {
        return Boolean.parseBoolean(finalLimits.get(AUTOMATIC));
    }

    private void alter(Map<String, String> limits) {
        admin.call(ConfigCalls.alter(ConfigResource.ALL_BROKERS, new TreeMap<>(limits), SimpleCall.ANY),
                expected("setting " + limits, Set.of()));
    }

    private MetadataImage metadata() {
        return workload.clusterWork().nodes().metadata();
    }

    private String someTopic() {
        return pick(workload.topicNames().toArray(String[]::new));
    }

    private String pick(String... values) {
        return values[random.nextInt(values.length)];
    }

    private <T> Expected<T> expected(String what, Set<ErrorCode> allowed) {
        return new Expected<>(workload.recorder(), what, allowed, done -> {}, (error, certain) -> {});
    }
}
