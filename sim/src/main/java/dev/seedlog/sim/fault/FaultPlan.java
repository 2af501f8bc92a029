package dev.seedlog.sim.fault;

import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.cluster.ClientMachines;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.draw.FaultKind;
import dev.seedlog.sim.draw.FaultMix;
import dev.seedlog.sim.draw.SwarmConfig;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.report.Violation;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.simworld.SimWorld;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Injects the faults of a seed until they are ended. */
public final class FaultPlan {

    private final FaultSite site;
    private final FaultMix mix;
    private final Totals totals;
    private final List<NodeFaults> nodes = new ArrayList<>();
    private final MetadataDamage metadataDamage;
    private final ClockFaults clocks;
    private final ClientKills clientKills;
    private final CarelessOperator careless;
    private final ClusterEvents moments;
    private final Map<FaultKind, Consumer<RandomSource>> actions = new EnumMap<>(FaultKind.class);
    private boolean over;

    /**
     * @param clients the machines of all clients; more may be started
     */
    public FaultPlan(SimWorld world, ServerCluster cluster, ClientMachines clients, SwarmConfig config,
            Recorder recorder, Totals totals) {
        this.mix = config.faults();
        this.totals = totals;
        this.site = new FaultSite(world, cluster.machines(), clients.all(), new Episodes(world, totals));
        FaultBudget budget = new FaultBudget(cluster, config);
        MachineFaults machines = new MachineFaults(cluster, site.episodes(), budget, totals);
        cluster.nodes().forEach(server -> nodes.add(NodeFaults.of(server, site, mix, machines, recorder)));
        this.metadataDamage = new MetadataDamage(site, cluster, config);
        this.clocks = new ClockFaults(site);
        this.careless = new CarelessOperator(site, mix, cluster, nodes, machines);
        this.clientKills = new ClientKills(site, clients.killable());
        machines.beforeLoss(() -> nodes.forEach(node -> node.damage().restore()));
        site.episodes().listen((kind, moment) -> recorder.fault(kind.id(), moment.prefix()));
        this.moments = new ClusterEvents(world);
        cluster.metadata().observe(moments);
        nodeActions();
        worldActions();
        clusterActions(cluster.metadata(), new TargetedFaults(site, cluster, nodes, machines));
    }

    private void nodeActions() {
        onNode(FaultKind.KILL, (node, random) -> node.processes().kill(random));
        onNode(FaultKind.POWER_CUT, (node, random) -> node.processes().cutPower(random));
        onNode(FaultKind.RELAPSE, (node, random) -> node.processes().relapse(random));
        onNode(FaultKind.CLEAN_RESTART, (node, random) -> node.processes().restart(random));
        onNode(FaultKind.LOST_DISK, (node, random) -> node.loss().lose(random));
        onNode(FaultKind.LOST_CHECKPOINTS, (node, random) -> node.checkpoints().lose(random));
        actions.put(FaultKind.CARELESS_OPERATOR, careless::act);
        onNode(FaultKind.PAUSE, (node, random) -> node.processes().pause(random));
        onNode(FaultKind.SLOW_DISK, (node, random) -> node.disk().slow(random));
        onNode(FaultKind.STUCK_DISK, (node, random) -> node.disk().stick(random));
        onNode(FaultKind.READ_ERROR, (node, random) -> node.disk().failReads(random));
        onNode(FaultKind.WRITE_ERROR, (node, random) -> node.disk().failWrites(random));
        onNode(FaultKind.FLUSH_ERROR, (node, random) -> node.disk().failFlushes(random));
        onNode(FaultKind.FULL_DISK, (node, random) -> node.disk().fill(random));
        onNode(FaultKind.BIT_ROT, (node, random) -> node.damage().flip(random));
        onNode(FaultKind.MISDIRECTED_WRITE, (node, random) -> node.damage().misdirect(random));
    }

    private void onNode(FaultKind kind, BiConsumer<NodeFaults, RandomSource> fault) {
        actions.put(kind, random -> fault.accept(FaultSite.one(nodes, random), random));
    }

    private void worldActions() {
        NetworkFaults network = new NetworkFaults(site);
        actions.put(FaultKind.CLIENT_PAUSE, random -> ProcessFaults.pauseClient(site, random));
        actions.put(FaultKind.CLIENT_KILL, clientKills::kill);
        actions.put(FaultKind.CLOCK_DRIFT, clocks::drift);
        actions.put(FaultKind.CLOCK_FORTH, clocks::forth);
        actions.put(FaultKind.CLOCK_BACK, clocks::back);
        actions.put(FaultKind.CLOG, network::clog);
        actions.put(FaultKind.PARTITION, network::partition);
        actions.put(FaultKind.ONE_WAY_PARTITION, network::partitionOneWay);
        actions.put(FaultKind.RESET, network::reset);
        actions.put(FaultKind.HALF_OPEN, network::halfOpen);
        actions.put(FaultKind.REFUSE, network::refuse);
        actions.put(FaultKind.SLOW_LINK, network::slow);
    }

    private void clusterActions(CommittedMetadata metadata, TargetedFaults faults) {
        LeaderFaults leaders = new LeaderFaults(site, metadata, moments, faults);
        QuorumFaults controllers = new QuorumFaults(site, moments, faults);
        actions.put(FaultKind.FAILOVER_CHAIN, leaders::chain);
        actions.put(FaultKind.ISOLATED_LEADER, leaders::isolate);
        actions.put(FaultKind.CONTROLLER_CHAIN, controllers::chain);
        actions.put(FaultKind.BLACKOUT, controllers::blackout);
    }

    /** Starts to inject faults. */
    public void begin() {
        actions.forEach((kind, action) -> {
            if (mix.mean(kind) > 0) {
                every(mix.mean(kind), site.random(kind), action);
            }
        });
        if (mix.mean(FaultKind.BIT_ROT) > 0) {
            every(mix.mean(FaultKind.BIT_ROT), site.world().random("faults/metadata-rot"), metadataDamage::flip);
        }
    }

    /** Ends all faults, and starts the stopped nodes. */
    public void heal() {
        over = true;
        moments.end();
        careless.end();
        nodes.forEach(node -> node.processes().end());
        site.world().faults().setActive(false);
        site.world().network().heal();
        site.episodes().endAll();
        clocks.end();
        clientKills.end();
        for (NodeFaults node : nodes) {
            node.disk().end();
            node.operator().start();
        }
        countLasting();
    }

    /** The violation that was found during the faults, or null. */
    public Violation gaveUp() {
        Violation found = null;
        for (NodeFaults node : nodes) {
            found = found != null ? found : node.operator().gaveUp();
        }
        return found;
    }

    private void every(long meanNanos, RandomSource random, Consumer<RandomSource> fault) {
        // Between a tenth and about twice the mean, so that some faults follow closely.
        long delay = meanNanos / 10 + meanNanos / FaultSite.PERMILLE * random.nextInt(1_800);
        site.world().in(delay, () -> {
            if (!over) {
                nodes.forEach(node -> node.operator().watch());
                fault.accept(random);
                every(meanNanos, random, fault);
            }
        });
    }

    private void countLasting() {
        for (FaultKind kind : FaultKind.values()) {
            boolean hit = kind == FaultKind.RARE_PATHS
                    ? site.world().faults().taken().values().stream().anyMatch(times -> times > 0)
                    : kind.lasting() && site.world().hits().count(kind.hit()) > 0;
            if (hit) {
                totals.hit(kind, 1);
            }
        }
    }
}
