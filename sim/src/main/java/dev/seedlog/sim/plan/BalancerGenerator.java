package dev.seedlog.sim.plan;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.workload.operator.BalancerProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Generates clusters in which brokers are added and removed, to test the balancer. A plan that contains these balancer
 * settings also runs a {@link BalancerProgram}. Replication throttles are low and brokers are considered dead within
 * seconds, so that faults overlap with reassignments.
 */
public final class BalancerGenerator {

    static final String AUTOMATIC = BrokerConfigKeys.SEEDLOG_BALANCER_AUTO_ENABLE.name();

    private static final String INFLATED_SIZES = "balancer.sizes.inflated";

    private BalancerGenerator() {
    }

    /** Replaces some topologies with several nodes by one that has replicas, a spare broker and the balancer. */
    static SimTopology applyTo(SimTopology generated, Focus focus, RandomSource random) {
        if (generated.isSole() || !focus.includes(Choice.BALANCER, random)) {
            return generated;
        }
        SimTopology topology = generated;
        while (!hasSpareBroker(topology)) {
            topology = SimTopology.generate(focus, random);
        }
        return topology.withReplication(AUTOMATIC, pick(random, "true", "false"))
                .withReplication(BrokerConfigKeys.SEEDLOG_BALANCER_DEAD_BROKER_TIMEOUT_MS.name(),
                        pick(random, "500", "3000", "10000"))
                .withReplication(BrokerConfigKeys.SEEDLOG_BALANCER_MAX_REASSIGNMENTS_PER_BROKER.name(),
                        pick(random, "1", "2", "5"))
                .withReplication(BrokerConfigKeys.SEEDLOG_BALANCER_THROTTLE_BYTES_PER_SECOND.name(),
                        pick(random, "500", "5000", "500000"));
    }

    /**
     * In half of the balancer's runs, brokers overstate their log sizes, because the balancer ignores differences as
     * small as the logs of a run. A second log directory then has its own file system.
     */
    static Plan addLargeLogs(Plan plan, RandomSource random) {
        List<Fault> faults = new ArrayList<>(plan.faults());
        faults.removeIf(fault -> fault instanceof Fault.RarePath path && path.id().equals(INFLATED_SIZES));
        if (!isIn(plan.topology()) || random.nextInt(2) == 0) {
            return plan.withFaults(faults);
        }
        faults.add(0, new Fault.RarePath(INFLATED_SIZES, 1_000));
        RunSettings settings = plan.settings();
        return plan.withFaults(faults).withSettings(settings.logDirs().size() == 1 ? settings
                : settings.with(
                        Map.of(RunSettings.LOG_DIRS, RunSettings.FIRST_LOG_DIR + "," + RunSettings.MOUNTED_LOG_DIR)));
    }

    /** Whether an operator uses the balancer in this cluster. */
    public static boolean isIn(SimTopology topology) {
        return topology.replication().containsKey(AUTOMATIC) && hasSpareBroker(topology);
    }

    private static boolean hasSpareBroker(SimTopology topology) {
        return topology.replicas() > 1 && topology.nodes().brokers().size() > topology.replicas();
    }

    private static String pick(RandomSource random, String... values) {
        return values[random.nextInt(values.length)];
    }
}
