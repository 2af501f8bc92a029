package dev.seedlog.sim.fault;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.RandomSource;
import dev.seedlog.metadata.StoreStamp;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.draw.FaultKind;
import dev.seedlog.simworld.MachineEvent;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimObjectStore;
import dev.seedlog.simworld.StoreObserver;
import dev.seedlog.tier.bucket.BucketLayout;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Restarts one broker or all with an empty store or an earlier copy, at the same URL. The right store returns while
 * they run. A copy always lacks the last stamp, because no broker could notice a later one.
 */
final class WrongStores implements StoreObserver {
    private final FaultSite site;
    private final ServerCluster cluster;
    private final SimObjectStore store;
    private final Consumer<SimNode> restart;
    /** The store just before each stamp was put, by the stamp's epoch. */
    private final NavigableMap<Long, SimObjectStore> copies = new TreeMap<>();

    WrongStores(FaultSite site, ServerCluster cluster, Consumer<SimNode> restart) {
        this.restart = restart;
        this.site = site;
        this.cluster = cluster;
        this.store = site.world().objectStore();
        store.observe(this);
    }

    FaultOutcome mount(ServerNode broker, long nanos, RandomSource random) {
        var earlier = copies.floorEntry(cluster.metadata().newest().storage().store().written().epoch());
        if (earlier == null) {
            return FaultOutcome.skipped("the cluster has not stamped its store yet");
        }
        boolean isEmpty = random.nextInt(2) == 0;
        boolean hitsAll = random.nextInt(2) == 0;
        SimObjectStore view = isEmpty ? store.emptyCopy() : earlier.getValue().copy();
        List<SimNode> machines = cluster.nodes().stream().filter(each -> hitsAll ? each.isBroker() : each == broker)
                .map(ServerNode::node).toList();
        for (SimNode machine : machines) {
            site.world().report(machine.name(), new MachineEvent.WrongStore(isEmpty, Nanos.toMillis(nanos)));
            restart.accept(machine);
            store.mount(machine.host(), view);
        }
        return site.episodes().begin(FaultKind.WRONG_STORE, nanos,
                () -> machines.forEach(machine -> store.unmount(machine.host())));
    }

    @Override
    public void onWritten(String node, String url, byte[] content) {
        int at = url.lastIndexOf(BucketLayout.STAMPS);
        StoreStamp stamp = at < 0 ? null : StoreStamp.parse(url.substring(at + BucketLayout.STAMPS.length()));
        if (stamp != null) {
            copies.putIfAbsent(stamp.epoch(), store.copy(other -> !other.equals(url)));
        }
    }

    @Override
    public void onDeleted(String node, String url) {
        // Only a stamp begins a new age of the store.
    }
}
