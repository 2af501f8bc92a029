package dev.seedlog.sim.fault;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.RandomSource;
import dev.seedlog.metadata.storage.FencingToken;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.engine.HostEvent;
import dev.seedlog.simworld.store.SimObjectStore;
import dev.seedlog.simworld.store.StoreObserver;
import dev.seedlog.tier.bucket.BucketLayout;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Simulates connecting to the wrong object store. Restarts one or all brokers with the configured URL pointing to an
 * empty object store or an outdated copy, then switches back to the correct object store while the brokers are running.
 * The copy always predates the latest fencing token that the cluster wrote to the object store, because brokers
 * recognize an outdated copy only by its token.
 */
final class WrongStores implements StoreObserver {
    private final FaultSite site;
    private final ServerCluster cluster;
    private final SimObjectStore store;
    private final Consumer<SimNode> restart;
    /** Copies of the object store from just before each fencing token was written, keyed by the token's epoch. */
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
            return FaultOutcome.skipped("the cluster has not written its fencing token to the object store yet");
        }
        boolean isEmpty = random.nextInt(2) == 0;
        boolean hitsAll = random.nextInt(2) == 0;
        SimObjectStore view = isEmpty ? store.emptyCopy() : earlier.getValue().copy();
        List<SimNode> machines = cluster.nodes().stream().filter(each -> hitsAll ? each.isBroker() : each == broker)
                .map(ServerNode::node).toList();
        for (SimNode machine : machines) {
            site.world().report(machine.name(), new HostEvent.WrongStore(isEmpty, Nanos.toMillis(nanos)));
            restart.accept(machine);
            store.mount(machine.host(), view);
        }
        return site.episodes().begin(FaultKind.WRONG_STORE, nanos,
                () -> machines.forEach(machine -> store.unmount(machine.host())));
    }

    @Override
    public void onWritten(String node, String url, byte[] content) {
        int at = url.lastIndexOf(BucketLayout.FENCING_TOKENS);
        FencingToken token =
                at < 0 ? null : FencingToken.parse(url.substring(at + BucketLayout.FENCING_TOKENS.length()));
        if (token != null) {
            copies.putIfAbsent(token.epoch(), store.copy(other -> !other.equals(url)));
        }
    }

    @Override
    public void onDeleted(String node, String url) {
        // A new copy is needed only when a fencing token is written.
    }
}
