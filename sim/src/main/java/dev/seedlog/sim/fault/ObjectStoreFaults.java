package dev.seedlog.sim.fault;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.event.Event;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.engine.HostEvent;
import dev.seedlog.simworld.engine.StoreFault;
import dev.seedlog.simworld.store.SimObjectStore;
import dev.seedlog.simworld.store.StoreFaults;
import java.util.List;

/** Injects faults into object store requests. Half of the faults affect one broker, and the rest affect all brokers. */
final class ObjectStoreFaults {

    private static final List<StoreFault> FAILURES = List.of(StoreFault.OUTAGE, StoreFault.OUTAGE,
            StoreFault.THROTTLING, StoreFault.REJECTION, StoreFault.FULL);
    private static final List<StoreFault> DELAYS =
            List.of(StoreFault.DELAY, StoreFault.LOST_RESPONSE, StoreFault.LATE_WRITE);
    private static final List<StoreFault> BAD_READS = List.of(StoreFault.FLIPPED_BIT, StoreFault.SHORT_READ);
    private static final int MAX_DELAY_MS = 4_000;
    private static final int MAX_LATENESS_MS = 20_000;

    private final FaultSite site;
    private final List<SimNode> brokers;

    ObjectStoreFaults(FaultSite site, ServerCluster cluster) {
        this.site = site;
        this.brokers = cluster.nodes().stream().filter(ServerNode::isBroker).map(ServerNode::node).toList();
    }

    FaultOutcome fail(SimNode broker, long nanos, RandomSource random) {
        return begin(FaultKind.STORE_OUTAGE, FaultSite.one(FAILURES, random), broker, nanos, random);
    }

    FaultOutcome delay(SimNode broker, long nanos, RandomSource random) {
        return begin(FaultKind.SLOW_STORE, FaultSite.one(DELAYS, random), broker, nanos, random);
    }

    FaultOutcome corruptReads(SimNode broker, long nanos, RandomSource random) {
        return begin(FaultKind.BAD_STORE_READ, FaultSite.one(BAD_READS, random), broker, nanos, random);
    }

    private FaultOutcome begin(FaultKind kind, StoreFault fault, SimNode broker, long nanos, RandomSource random) {
        boolean hitsAll = random.nextInt(2) == 0;
        int permille = FaultSite.one(List.of(200, 600, FaultSite.PERMILLE, FaultSite.PERMILLE), random);
        SimObjectStore store = site.world().objectStore();
        StoreFaults faults = hitsAll ? store.faults() : store.faults(broker.host());
        faults.set(fault, permille).maxDelay(FaultSite.duration(random, MAX_DELAY_MS))
                .maxLateness(FaultSite.duration(random, MAX_LATENESS_MS));
        Event event = new HostEvent.RequestFault(fault, permille, Nanos.toMillis(nanos));
        (hitsAll ? brokers : List.of(broker)).forEach(each -> site.world().report(each.name(), event));
        return site.episodes().begin(kind, nanos, () -> faults.set(fault, 0));
    }
}
