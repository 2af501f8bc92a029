package dev.seedlog.sim.workload.operator;

import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.workload.client.Expected;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Throttles replication during reassignments, by making the same configuration changes as
 * {@code kafka-reassign-partitions --throttle} and {@code --verify}.
 */
final class ThrottleActions {

    private static final String REPLICAS = ".replication.throttled.replicas";
    private static final String RATE = ".replication.throttled.rate";
    private static final int MAX_PARTITIONS = 8;

    private final Workload workload;
    private final AdminClient admin;
    private final RandomSource random;
    private final List<Integer> brokers;
    private final Set<String> throttledTopics = new TreeSet<>();
    /** Topics whose throttles may not be removed yet. */
    private final Set<String> topicsLeft = new TreeSet<>();
    private final Set<Integer> brokersLeft = new TreeSet<>();
    private boolean throttling;
    private boolean hasLiftedOnce;

    ThrottleActions(Workload workload, AdminClient admin, RandomSource random, List<Integer> brokers) {
        this.workload = workload;
        this.admin = admin;
        this.random = random;
        this.brokers = brokers;
    }

    /** Throttles a topic and starts a reassignment, or removes the throttles. */
    void turn(String topic, Runnable move) {
        throttling = !throttling;
        if (!throttling) {
            lift();
            return;
        }
        String rate = List.of("100", "3000", "100000").get(random.nextInt(3));
        String replicas = random.nextInt(2) == 0 ? "*" : allReplicas();
        for (int broker : brokers) {
            alterBroker(broker, rate, () -> {});
        }
        throttledTopics.add(topic);
        alterTopic(topic, replicas, move);
    }

    private String allReplicas() {
        List<String> replicas = new ArrayList<>();
        for (int partition = 0; partition < MAX_PARTITIONS; partition++) {
            for (int broker : brokers) {
                replicas.add(partition + ":" + broker);
            }
        }
        return String.join(",", replicas);
    }

    private static Map<String, String> settings(String what, @Nullable String value) {
        Map<String, String> settings = new TreeMap<>();
        settings.put("leader" + what, value);
        settings.put("follower" + what, value);
        return settings;
    }

    private void alterBroker(int broker, @Nullable String rate, Runnable then) {
        // A broker that never started is not registered.
        alter(ConfigCalls.alterBroker(broker, settings(RATE, rate)), "the throttled rate " + rate + " of broker "
                + broker, EnumSet.of(ErrorCode.BROKER_ID_NOT_REGISTERED), then);
    }

    private void alterTopic(String topic, @Nullable String replicas, Runnable then) {
        alter(ConfigCalls.alterTopic(topic, settings(REPLICAS, replicas)), "the throttled replicas of " + topic,
                workload.topic(topic).churned() ? EnumSet.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)
                        : EnumSet.noneOf(ErrorCode.class),
                then);
    }

    /** Alters a configuration. A missing topic or broker counts as a success. */
    private void alter(AdminCall<Void> call, String what, Set<ErrorCode> gone, Runnable then) {
        admin.call(call, new Expected<>(workload.recorder(), what, gone, done -> then.run(), (error, certain) -> {
            if (gone.contains(error)) {
                then.run();
            }
        }));
    }

    /** Removes all throttles. */
    void lift() {
        if (!throttledTopics.isEmpty()) {
            topicsLeft.addAll(throttledTopics);
            brokersLeft.addAll(brokers);
            liftRest();
        }
    }

    /** Removes all throttles at the first call, and retries at later ones. */
    void liftOnce() {
        if (hasLiftedOnce) {
            liftRest();
        } else {
            hasLiftedOnce = true;
            lift();
        }
    }

    /** Retries removals without a response. */
    void liftRest() {
        for (int broker : List.copyOf(brokersLeft)) {
            alterBroker(broker, null, () -> brokersLeft.remove(broker));
        }
        for (String topic : List.copyOf(topicsLeft)) {
            alterTopic(topic, null, () -> topicsLeft.remove(topic));
        }
    }

    /** Whether all throttles were removed. */
    boolean isLifted() {
        return topicsLeft.isEmpty() && brokersLeft.isEmpty();
    }
}
