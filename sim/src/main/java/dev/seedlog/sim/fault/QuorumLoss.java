package dev.seedlog.sim.fault;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.RandomSource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.storage.FencingToken;
import dev.seedlog.metadata.storage.StoreIdentity;
import dev.seedlog.node.tool.RecoverOptions;
import dev.seedlog.sim.cluster.ChangedPartition;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.plan.DisasterGenerator;
import dev.seedlog.sim.plan.FaultExcuse;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.tier.bucket.BucketLayout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Destroys the metadata logs of a majority of the controllers, and recovers the quorum as specs/guides/repair.md
 * describes: stop all nodes, copy the newest metadata log, run {@code seedlog recover}, and start all nodes.
 *
 * <p>In some variants, all nodes lose their metadata, and the quorum is recovered from a backup that is missing recent
 * elections and reassignments. In either case, the fault waits until it has a suitable copy ({@link MetadataCopies}),
 * so that all guarantees to clients still apply.
 */
final class QuorumLoss {

    private static final long POLL_NANOS = 200 * FaultSite.MILLI;
    /** How many polls a backup variant waits for a reassignment that the backup is missing. */
    private static final int REASSIGNMENT_POLLS = 60;
    /** How many polls a backup variant waits for any partition change that the backup is missing. */
    private static final int MAX_BACKUP_POLLS = 120;
    private static final int MAX_START_DELAY_MS = 3_000;
    private static final long ADOPTION_POLL_NANOS = 5_000 * FaultSite.MILLI;
    private static final String ADOPT = "seedlog.remote.storage.adopt";

    private final OfflineTools tools;
    private final ServerCluster cluster;
    private final ClusterEvents events;
    private final MetadataCopies copies;
    private final Plan plan;
    private final Recorder recorder;
    private final FaultBudget budget;
    private int recoveries;

    QuorumLoss(OfflineTools tools, ServerCluster cluster, ClusterEvents events, MetadataCorruption corruption,
            Plan plan, Recorder recorder) {
        this.tools = tools;
        this.cluster = cluster;
        this.events = events;
        this.copies = new MetadataCopies(corruption);
        this.plan = plan;
        this.recorder = recorder;
        this.budget = tools.hosts().budget();
        cluster.metadata().observe(copies);
    }

    /** @param beforeRewind receives the offset from which committed metadata is lost, if any is lost */
    FaultOutcome inject(RandomSource random, LongConsumer beforeRewind) {
        if (!DisasterGenerator.mayLoseQuorum(plan)) {
            return FaultOutcome.skipped("it needs a cluster of Seedlog nodes whose controllers keep their ports");
        }
        Attempt attempt = new Attempt(random, beforeRewind);
        attempt.poll(0);
        return attempt.outcome;
    }

    private boolean isSafe() {
        MetadataImage image = cluster.metadata().newest();
        if (budget.isRecoveringFromDisaster() || cluster.voters().hasLost()) {
            return false;
        }
        boolean hasEligibleWinners = image.topics().byId().values().stream()
                .allMatch(topic -> topic.partitions().entrySet().stream().allMatch(
                        each -> hasEligibleWinner(new TopicPartition(topic.name(), each.getKey()), each.getValue())));
        return budget.allowsDespite(hasEligibleWinners ? null : FaultExcuse.STALE_LOG_COULD_WIN);
    }

    /**
     * Whether an eligible replica has the latest leader epoch. Otherwise, a diverged log may win the log comparison,
     * which is a documented limitation for killed brokers (specs/design/quorum.md#limitations-of-recovery).
     */
    private boolean hasEligibleWinner(TopicPartition name, PartitionImage partition) {
        Comparator<ServerNode> byEpoch = Comparator.comparingInt(server -> MetadataCopies.endOf(server, name).epoch());
        Predicate<ServerNode> isEligible = server -> partition.isInSyncOrEligible(server.id());
        return cluster.nodes().stream().filter(ServerNode::isBroker).max(byEpoch.thenComparing(isEligible::test))
                .filter(isEligible).isPresent();
    }

    /** Does what {@code seedlog tier adopt} does, through the brokers' files. Returns whether the code has changed. */
    private boolean configureAdoption() {
        StoreIdentity identity = cluster.metadata().newest().storage().store();
        String prefix = identity.url() + "/" + BucketLayout.FENCING_TOKENS;
        List<FencingToken> tokens = tools.site().world().objectStore().urls(prefix).stream()
                .flatMap(url -> Stream.ofNullable(FencingToken.parse(url.substring(prefix.length())))).sorted()
                .toList();
        String code = identity.adoptionCode(identity.url(), tokens);
        List<ServerNode> outdated = cluster.nodes().stream()
                .filter(server -> server.isBroker() && !tokens.isEmpty() && !server.setting(ADOPT, "").equals(code))
                .toList();
        outdated.forEach(server -> server.set(ADOPT, code));
        return !outdated.isEmpty();
    }

    /** A token that was in flight when the nodes stopped changes the code. */
    private void superviseAdoption() {
        tools.site().world().in(ADOPTION_POLL_NANOS, () -> {
            if (!cluster.metadata().newest().storage().store().awaitsAdoption()) {
                return;
            }
            if (!budget.isRecoveringFromDisaster() && configureAdoption()) {
                cluster.nodes().stream().filter(ServerNode::isBroker).forEach(server -> {
                    tools.stop(server);
                    tools.start(server);
                });
            }
            superviseAdoption();
        });
    }

    /** One fault, from the search for a metadata copy until the restart of the nodes. */
    private final class Attempt {

        private final FaultOutcome.Pending outcome =
                new FaultOutcome.Pending(FaultOutcome.skipped("a recovery could have lost acknowledged changes"));
        private final RandomSource random;
        private final LongConsumer beforeRewind;
        private final boolean usesBackup;
        private @Nullable MetadataBackup backup;
        private MetadataImage backupImage = MetadataImage.EMPTY;
        /** A backup from before another fault's recovery may belong to an abandoned metadata history. */
        private int recoveriesAtBackup;

        Attempt(RandomSource random, LongConsumer beforeRewind) {
            this.random = random;
            this.beforeRewind = beforeRewind;
            this.usesBackup = random.nextInt(8) > 0 && DisasterGenerator.mayRestoreBackup(plan);
        }

        void poll(int polls) {
            List<ServerNode> controllers =
                    FaultSite.rotated(cluster.nodes().stream().filter(ServerNode::isController).toList(), random);
            List<ServerNode> survivors = usesBackup ? List.of() : chooseSurvivors(controllers);
            MetadataBackup copy = usesBackup ? pollBackup(polls) : copies.copyNewest(survivors).orElse(null);
            if (copy == null || !isSafe()) {
                events.in(POLL_NANOS, () -> poll(polls + 1));
                return;
            }
            destroy(survivors, copy);
            recover(plan.topology().changingVoters() ? controllers.subList(0, 1) : controllers, copy);
        }

        /** Any controller of a dynamic quorum may be a majority, so only the recovered controller may survive. */
        private List<ServerNode> chooseSurvivors(List<ServerNode> controllers) {
            int maxCount = Math.min((controllers.size() - 1) / 2, plan.topology().changingVoters() ? 1 : 2);
            return Stream.concat(controllers.stream().limit(random.nextInt(maxCount + 1)).filter(copies::isIntact),
                    cluster.nodes().stream().filter(server -> !server.isController())).toList();
        }

        /** Renews the backup whenever it is missing a required change, and returns it once the fault is due. */
        private @Nullable MetadataBackup pollBackup(int polls) {
            MetadataImage newest = cluster.metadata().newest();
            // The controller does not wait for a broker that the backup does not list.
            if (backup == null || recoveriesAtBackup != recoveries || !copies.hasRequiredChanges(backup)
                    || backupImage.cluster().brokers().size() < plan.topology().nodes().brokers().size()) {
                backup = copies.backUp(cluster.nodes()).orElse(null);
                backupImage = newest;
                recoveriesAtBackup = recoveries;
                return null;
            }
            List<ChangedPartition> changes = new ArrayList<>();
            ChangedPartition.forEach(backupImage, newest, changes::add);
            boolean isReassigned =
                    changes.stream().anyMatch(each -> !each.was().replicas().containsAll(each.is().isr()));
            boolean isDue = isReassigned || polls >= (changes.isEmpty() ? MAX_BACKUP_POLLS : REASSIGNMENT_POLLS);
            return isDue ? backup : null;
        }

        private void destroy(List<ServerNode> survivors, MetadataBackup copy) {
            budget.setRecoveringFromDisaster(true);
            recorder.reached(RunSituation.QUORUM_LOST);
            cluster.voters().restartAt(copy.endOffset());
            cluster.nodes().forEach(tools::stop);
            for (ServerNode server : cluster.nodes()) {
                if (!survivors.contains(server) && server.isBroker()) {
                    MetadataCopies.filesOf(server).lose();
                } else if (!survivors.contains(server)) {
                    server.loseDirectories();
                }
            }
            if (copies.isStale(copy)) {
                recorder.reached(RunSituation.STALE_METADATA_RECOVERED);
                copies.rewindTo(copy);
                cluster.nodes().forEach(ServerNode::confirmReplacedDirectories);
                // Oracles must not mistake the backup's last image, before the recovery records, for a new change.
                beforeRewind.accept(copy.endOffset() + 1);
            }
            tools.site().episodes().happened(FaultKind.LOST_QUORUM);
            outcome.set(FaultOutcome.HIT);
        }

        private void recover(List<ServerNode> controllers, MetadataBackup copy) {
            String path = "/metadata-copy-" + ++recoveries;
            String chosen = random.nextInt(4) == 0 ? path : null;
            List<ServerNode> pending = new ArrayList<>(controllers);
            for (ServerNode server : controllers) {
                copy.writeTo(server.node().disk(), path);
                NodeProgram review =
                        server.recoverProgram(new RecoverOptions(List.of(path), chosen, false), line -> {});
                NodeProgram execute =
                        server.recoverProgram(new RecoverOptions(List.of(path), chosen, true), line -> {});
                tools.run(server, review, random,
                        () -> tools.run(server, execute, random, () -> pending.remove(server)));
            }
            tools.await(pending::isEmpty, this::startNodes);
        }

        private void startNodes() {
            MetadataImage before = cluster.metadata().newest();
            configureAdoption();
            for (ServerNode server : cluster.nodes()) {
                tools.site().world().in(FaultSite.duration(random, MAX_START_DELAY_MS), () -> tools.start(server));
            }
            // Until the new quorum commits, the fault budget would decide by the lost quorum's ISRs.
            tools.await(() -> cluster.metadata().newest() != before
                    && cluster.nodes().stream().noneMatch(ServerNode::isKeptStopped), () -> {
                        budget.setRecoveringFromDisaster(false);
                        recorder.reached(RunSituation.QUORUM_RECOVERED);
                        superviseAdoption();
                    });
        }
    }
}
