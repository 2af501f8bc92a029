package dev.seedlog.sim.plan;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.plan.Fault.Scheduled;
import dev.seedlog.sim.plan.Fault.Timing;
import dev.seedlog.sim.workload.plan.TopicPlan;
import dev.seedlog.sim.workload.plan.TransactionPlan;
import dev.seedlog.sim.workload.plan.WorkerPlan;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Generates the faults that are triggered when a node enters a {@link Window}, a short interval in which a state change
 * is not yet durable or committed. Each window uses its own random stream.
 */
final class WindowGenerator {

    private static final int MAX_DOWN_MS = 3_000;
    /** Longer than the fetch timeout of the quorum, so that another controller is elected. */
    private static final int CONTROLLER_ISOLATION_MS = 4_000;
    /** A broker is isolated this much longer than its session, so that another leader is elected. */
    private static final int ELECTION_MS = 2_000;

    private WindowGenerator() {
    }

    /** The plan with faults in some of the windows that it has. */
    static Plan addTo(Plan plan, Focus focus, RandomSource streams) {
        List<Fault> faults = new ArrayList<>(plan.faults());
        for (Window window : Window.values()) {
            RandomSource random = streams.fork(window.name());
            if (has(plan, window) && focus.includes(familyOf(window), random)) {
                for (int left = focus.pick(Choice.FAULTS_PER_WINDOW, random); left > 0; left--) {
                    faults.add(fault(plan, window, random));
                }
            }
        }
        faults.sort(Comparator.comparingInt(fault -> fault instanceof Scheduled scheduled ? scheduled.atMs() : -1));
        return plan.withFaults(faults);
    }

    private static boolean has(Plan plan, Window window) {
        WorkloadPlan work = plan.workload();
        return switch (window) {
            case BATCH_APPEND, METADATA_APPEND, CHECKPOINT, QUORUM_STATE -> true;
            case GROUP_APPEND -> work.hasGroups();
            case SHARE_APPEND -> work.has(WorkerPlan.class);
            case TRANSACTION_APPEND -> work.has(TransactionPlan.Writer.class);
            case VOTERS_APPEND -> plan.topology().changingVoters();
            case SNAPSHOT -> plan.settings().node().containsKey(PlanGenerator.SNAPSHOT_BYTES);
            case COMPACTION -> work.topics().stream().anyMatch(TopicPlan::compacted);
            default -> plan.settings().logDirs().size() > 1;
        };
    }

    private static Choice familyOf(Window window) {
        return switch (window) {
            case GROUP_APPEND, TRANSACTION_APPEND, SHARE_APPEND -> Choice.COORDINATOR_WINDOWS;
            case METADATA_APPEND, VOTERS_APPEND, QUORUM_STATE, SNAPSHOT -> Choice.METADATA_WINDOWS;
            case BATCH_APPEND -> Choice.APPEND_WINDOWS;
            default -> Choice.LOG_WINDOWS;
        };
    }

    private static Scheduled fault(Plan plan, Window window, RandomSource random) {
        // The last quarter of the run is left for the wait.
        int atMs = random.nextInt((int) Nanos.toMillis(plan.settings().durationNanos()) / 4 * 3);
        int variant = random.nextInt(FaultGenerator.VARIANTS);
        int downMs = FaultGenerator.mostlyShortMs(random, MAX_DOWN_MS);
        boolean isOfQuorum = window.isOfMetadataLog();
        int replicas = isOfQuorum ? plan.topology().nodes().controllers().size() : plan.topology().replicas();
        if (window.endsWithCommit() && replicas > 1 && random.nextInt(2) == 0) {
            int sessionMs = (int) Nanos.toMillis(plan.settings().sessionTimeoutNanos());
            int isolationMs = downMs + (isOfQuorum ? CONTROLLER_ISOLATION_MS : sessionMs + ELECTION_MS);
            return new Scheduled(FaultKind.PARTITION, window, atMs, isolationMs, Timing.IMMEDIATE, variant);
        }
        if (window.endsWithCommit() && !isOfQuorum && random.nextInt(2) == 0) {
            return new Scheduled(FaultKind.RESET, window, atMs, 0, Timing.IMMEDIATE, variant);
        }
        FaultKind kind = random.nextInt(4) == 0 ? FaultKind.KILL : FaultKind.POWER_CUT;
        return new Scheduled(kind, window, atMs, downMs, Timing.IMMEDIATE, variant);
    }
}
