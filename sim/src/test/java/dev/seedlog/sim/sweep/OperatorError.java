package dev.seedlog.sim.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.sweep.OperatorErrorCase.Holder;
import dev.seedlog.sim.sweep.OperatorErrorCase.Mistake;
import dev.seedlog.sim.sweep.OperatorErrorCase.Reach;
import dev.seedlog.sim.sweep.OperatorErrorCluster.Backup;
import dev.seedlog.simworld.engine.StoreFault;
import dev.seedlog.simworld.store.SimObjectStore;
import dev.seedlog.tier.bucket.BucketLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Injects the operator error of a test case, and reverts it. */
final class OperatorError {
    private static final String OTHER_URL = "s3://bucket/other";

    private final OperatorErrorCase tried;
    private final OperatorErrorCluster site;
    private final OperatorErrorChecker checker;
    private final Backup earlier;
    private final List<SimulatedNode> nodes;
    private final List<Runnable> undoSteps = new ArrayList<>();
    private SimObjectStore view;

    OperatorError(OperatorErrorCase tried, OperatorErrorCluster site, OperatorErrorChecker checker, Backup earlier) {
        this.tried = tried;
        this.site = site;
        this.checker = checker;
        this.earlier = earlier;
        this.nodes = tried.reach().of(site.cluster);
        this.view = site.store;
    }

    private boolean isBesideClone() {
        return tried.mistake() == Mistake.CLONED && tried.holder() != Holder.MANIFEST;
    }

    void make() {
        if (!isBesideClone()) {
            intervene(switch (tried.holder()) {
                case LOG_DIRECTORY, METADATA, WHOLE_DISK -> this::changeDirectories;
                case STORE, LIVE_STORE -> this::changeStore;
                case STORE_URL -> this::changeUrl;
                case MANIFEST, LIVE_MANIFEST -> this::changeManifests;
            });
        } else if (tried.holder() == Holder.LOG_DIRECTORY) {
            nodes.forEach(this::startTwin);
        } else {
            runDrill();
        }
    }

    void undo() {
        if (isBesideClone() || tried.mistake() == Mistake.LOST) {
            undoSteps.forEach(Runnable::run);
        } else {
            intervene(() -> undoSteps.forEach(Runnable::run));
        }
    }

    /** Copies the objects that only the wrong store has to the right one. */
    void copyObjectsBack() {
        view.urls("").stream().filter(url -> site.store.read(url) == null)
                .forEach(url -> site.store.write(url, view.read(url)));
    }

    private void intervene(Runnable change) {
        site.stop(tried.holder().isLive() ? List.of() : nodes);
        checker.excuse(change);
        site.start();
    }

    private void changeDirectories() {
        Backup present = site.backUp();
        for (SimulatedNode node : nodes) {
            for (String directory : tried.holder().directories()) {
                OperatorErrorCluster.remove(node, directory);
                if (tried.mistake() == Mistake.EARLIER_COPY) {
                    earlier.restore(node, directory);
                } else if (tried.mistake() == Mistake.EMPTY) {
                    node.disk().provide(directory);
                }
                if (tried.mistake() == Mistake.LOST) {
                    node.server().replaceDirectory(directory);
                } else {
                    undoSteps.add(() -> present.restore(node, directory));
                }
            }
        }
        if (tried.mistake() == Mistake.LOST && tried.holder() == Holder.METADATA) {
            site.recover(earlier.metadata());
            // The adoption comes first, so that the earlier settings of the topics act on the store.
            undoSteps.addAll(List.of(site::adopt, site::runPeriodicTasks, () -> site.setTiering(true)));
        }
    }

    private void changeStore() {
        if (tried.mistake() == Mistake.ABSENT) {
            nodes.forEach(node -> site.store.faults(node.host()).set(StoreFault.REJECTION, 1_000));
            undoSteps.add(site.store::clearFaults);
        } else {
            mount(tried.mistake() == Mistake.EMPTY ? site.store.emptyCopy() : earlier.store());
        }
    }

    private void mount(SimObjectStore other) {
        view = other;
        checker.watch(view);
        nodes.forEach(node -> site.store.mount(node.host(), view));
        undoSteps.add(() -> nodes.forEach(node -> site.store.unmount(node.host())));
    }

    private void changeUrl() {
        if (tried.mistake() == Mistake.EARLIER_COPY) {
            earlier.store().urls("").forEach(
                    url -> site.store.write(url.replace(OperatorErrorCluster.URL, OTHER_URL),
                            earlier.store().read(url)));
        }
        nodes.forEach(node -> node.config(OperatorErrorCluster.URL_KEY,
                tried.mistake() == Mistake.ABSENT ? null : OTHER_URL));
        undoSteps.add(() -> nodes.forEach(node -> node.config(OperatorErrorCluster.URL_KEY, OperatorErrorCluster.URL)));
    }

    /** A single node can have other manifests only in a copy of the store, which is otherwise up to date. */
    private void changeManifests() {
        if (tried.mistake() == Mistake.CLONED) {
            OperatorErrorCluster clone = startClone(node -> earlier.store());
            clone.leadInTurn(clone::adopt);
        }
        if (tried.reach() != Reach.ALL_NODES) {
            mount(site.store.copy());
        }
        for (String url : view.urls("").stream().filter(each -> each.endsWith(BucketLayout.MANIFEST)).toList()) {
            byte[] present = view.read(url);
            byte[] wrong = tried.mistake() == Mistake.EMPTY ? new byte[0] : earlier.store().read(url);
            view.delete(url);
            if (tried.mistake() != Mistake.ABSENT && wrong != null) {
                view.write(url, wrong);
            }
            undoSteps.add(() -> view.write(url, present));
        }
    }

    /** Starts a second broker with the id and the files of a running one, in the same network. */
    private void startTwin(SimulatedNode node) {
        SimulatedNode twin = site.cluster.addTwinOf(node);
        Backup present = site.backUp();
        OperatorErrorCluster.DIRECTORIES.forEach(directory -> present.restore(twin, directory));
        undoSteps.add(twin.start()::kill);
    }

    /** Runs a cloned cluster whose affected nodes use the original object store. Ends with each kind of deletion. */
    private void runDrill() {
        OperatorErrorCluster clone =
                startClone(node -> nodes.contains(site.cluster.node(node.id())) ? site.store : earlier.store());
        clone.leadInTurn(site::runPeriodicTasks);
        undoSteps.add(() -> {
            clone.call(RecordCalls.deleteBefore(OperatorErrorTopic.TIERED.partition(), RecordCalls.LATEST));
            clone.setTiering(false);
            clone.runPeriodicTasks();
            Stream.of(OperatorErrorTopic.values()).forEach(topic -> clone.call(TopicCalls.delete(topic.topic())));
            clone.runPeriodicTasks();
        });
    }

    /** Starts the earlier copy in another network. A clone of only the metadata is recovered, and has no logs. */
    private OperatorErrorCluster startClone(Function<SimulatedNode, SimObjectStore> storeOf) {
        OperatorErrorCluster clone = new OperatorErrorCluster(2);
        clone.cluster.world().runFor(site.cluster.nowNanos());
        clone.cluster.nodes().forEach(node -> clone.store.mount(node.host(), storeOf.apply(node)));
        if (tried.holder() == Holder.METADATA) {
            clone.cluster.nodes().forEach(node -> node.server().loseDirectories());
            clone.recover(earlier.metadata());
        } else {
            clone.cluster.nodes()
                    .forEach(node -> OperatorErrorCluster.DIRECTORIES
                            .forEach(directory -> earlier.restore(node, directory)));
        }
        clone.start();
        assertEquals(clone.cluster.nodes(), clone.serving(), "the nodes of the clone that serve");
        return clone;
    }
}
