package dev.seedlog.sim.testcluster;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.json.JsonObject;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.sim.driver.RealClusterNode;
import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.plan.FaultGenerator;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.plan.Target;
import dev.seedlog.sim.rule.JsonFields;
import dev.seedlog.sim.rule.RequestRule;
import dev.seedlog.sim.rule.RuleAction;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Injects the simulator's random faults into real brokers. The seed determines the faults and their planned times, but
 * not the behavior of real threads and sockets.
 *
 * <p>The faults stay within the fault budget: they never overlap, and a killed broker keeps everything that it has
 * written. No record that was acknowledged with {@code acks=all} is lost.
 */
final class FaultSchedule {

    private static final List<FaultKind> KINDS =
            List.of(FaultKind.KILL, FaultKind.CLEAN_RESTART, FaultKind.PAUSE, FaultKind.PARTITION, FaultKind.RESET);
    private static final int MEAN_GAP_MS = 5_000;
    /** Longer than a broker's session, so that some faults cause a failover. */
    private static final int MAX_FAULT_MS = 5_000;
    private static final int MAX_DURATION_MS = 86_400_000;

    private final ControlledCluster cluster;
    private final ControlClient owner;

    FaultSchedule(ControlledCluster cluster) {
        this.cluster = cluster;
        this.owner = cluster.client();
    }

    static List<Fault.Scheduled> generate(long seed, int brokers, int durationMs) {
        if (durationMs > MAX_DURATION_MS) {
            throw new IllegalArgumentException("random faults can last for at most one day");
        }
        Map<FaultKind, Long> gaps = new EnumMap<>(FaultKind.class);
        KINDS.stream().filter(kind -> brokers > 1 || kind != FaultKind.PARTITION)
                .forEach(kind -> gaps.put(kind, Nanos.ofMillis(Math.min(MEAN_GAP_MS, 1 + durationMs / 2))));
        List<Fault.Scheduled> faults = new ArrayList<>();
        int freeAtMs = 0;
        for (Fault.Scheduled fault : FaultGenerator.ofBrokers(new SeededRandom(seed), gaps, brokers,
                Nanos.ofMillis(MAX_FAULT_MS), Nanos.ofMillis(durationMs))) {
            if (fault.atMs() >= freeAtMs) {
                int faultMs = Math.min(fault.durationMs(), Math.min(MAX_FAULT_MS, durationMs - fault.atMs()));
                faults.add(new Fault.Scheduled(fault.kind(), fault.target(), fault.atMs(), faultMs, fault.timing(), 0));
                freeAtMs = fault.atMs() + faultMs;
            }
        }
        return faults;
    }

    /** Returns when the period has ended and all brokers have recovered. A slow recovery postpones the next fault. */
    void run(List<Fault.Scheduled> faults, int durationMs) {
        if (!cluster.driver().nodes().stream().allMatch(RealClusterNode::isResponsive)) {
            throw new IllegalArgumentException("random faults need all brokers: restart or resume them first");
        }
        long startNanos = System.nanoTime();
        for (Fault.Scheduled fault : faults) {
            sleepUntil(startNanos + Nanos.ofMillis(fault.atMs()));
            cluster.driver().awaitServing();
            RealClusterNode node = cluster.driver().node(((Target.Node) fault.target()).id());
            switch (fault.kind()) {
                case KILL -> inject(node, BrokerAction.KILL, fault.durationMs(), BrokerAction.START);
                case CLEAN_RESTART -> inject(node, BrokerAction.STOP, fault.durationMs(), BrokerAction.START);
                case PAUSE -> inject(node, BrokerAction.PAUSE, fault.durationMs(), BrokerAction.RESUME);
                case PARTITION -> inject(node, BrokerAction.ISOLATE, fault.durationMs(), BrokerAction.RECONNECT);
                default -> loseResponses(node);
            }
        }
        sleepUntil(startNanos + Nanos.ofMillis(durationMs));
        cluster.driver().awaitServing();
    }

    private void inject(RealClusterNode node, BrokerAction begin, int durationMs, BrokerAction end) {
        unlessReset(() -> begin.apply(cluster, node));
        sleepUntil(System.nanoTime() + Nanos.ofMillis(durationMs));
        unlessReset(() -> end.apply(cluster, node));
    }

    /** Resets client connections at the worst moment: after the broker has applied a write or a commit. */
    private void loseResponses(RealClusterNode node) {
        List<RequestRule> rules = new ArrayList<>();
        for (String api : List.of("Produce", "commit")) {
            JsonObject rule = new JsonObject().put("api", api).put("broker", (long) node.id())
                    .put("action", RuleAction.LOSE_RESPONSE.id()).put("optional", true);
            unlessReset(() -> rules.add(cluster.rules().add(new JsonFields(rule, RequestRule.FIELDS))));
        }
        sleepUntil(System.nanoTime() + Nanos.ofMillis(500));
        rules.forEach(RequestRule::release);
    }

    private void unlessReset(Runnable action) {
        synchronized (cluster) {
            owner.requireOpen();
            action.run();
        }
    }

    private void sleepUntil(long nanos) {
        cluster.await(Integer.MAX_VALUE, () -> System.nanoTime() - nanos >= 0 ? null : "The next fault is not due");
    }
}
