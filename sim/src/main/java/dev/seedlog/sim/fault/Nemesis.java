package dev.seedlog.sim.fault;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.event.Event;
import dev.seedlog.sim.cluster.ClientHosts;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.plan.Fault.Scheduled;
import dev.seedlog.sim.plan.FaultExcuse;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.Target;
import dev.seedlog.sim.plan.Window;
import dev.seedlog.sim.report.MissedFault;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Injects the faults of a {@link Plan} into a simulated cluster and later heals them. Each fault has its own seed (its
 * variant) for all random details, so those details do not depend on other faults or on the plan's noise seed, which
 * controls network and disk timing.
 */
public final class Nemesis {
    /** A fault waits this long for a role that no node has, such as the leader during an election. */
    private static final long TARGET_TIMEOUT_NANOS = Nanos.ofSeconds(10);
    private static final long RESTART_NANOS = Nanos.ofMillis(200);
    /** One in this many bit flips in partition logs comes with a power failure. */
    private static final int CORRUPT_TAIL_ONE_IN = 3;
    /** These faults could destroy the last copy of some data during a disaster recovery procedure. */
    private static final Set<FaultKind> DESTRUCTIVE = EnumSet.of(FaultKind.BIT_ROT, FaultKind.MISDIRECTED_WRITE,
            FaultKind.FLUSH_ERROR, FaultKind.LOST_DISK, FaultKind.LOST_CHECKPOINTS, FaultKind.CARELESS_OPERATOR);

    private final List<Fault> faults;
    /** The outcomes of the faults whose time has come, by their index. */
    private final Map<Integer, FaultOutcome> outcomes = new TreeMap<>();
    private final ServerCluster cluster;
    private final Totals totals;
    private final FaultSite site;
    private final ClusterEvents events;
    private final TargetResolver targets;
    private final List<NodeFaults> nodes = new ArrayList<>();
    private final MetadataCorruption metadataCorruption;
    private final ClockFaults clocks;
    private final ClientKills clientKills;
    private final CarelessOperator careless;
    private final NetworkFaults network;
    private final ObjectStoreFaults store;
    private final WrongStores wrongStores;
    private final ObjectCorruption objectCorruption;
    private final LeaderFaults leaders;
    private final IsrExpansionFaults expansions;
    private final QuorumFaults quorum;
    private final QuorumLoss quorumLoss;
    private final PartitionCorruption partitionCorruption;
    private final CorruptTailPowerCut corruptTails;
    private final FaultBudget budget;
    private final WindowFaults windows;
    private final WindowDetector detector;
    /** Null unless some nodes imitate Kafka. */
    private final @Nullable WaitingPartitions waiting;
    private LongConsumer beforeMetadataLoss = endOffset -> {};
    private boolean isHealed;

    /**
     * Forces the rare paths of the plan immediately, so that they also apply while the nodes are formatted.
     *
     * @param world a world with the {@linkplain Plan#worldOptions options of the plan}
     * @param clients the hosts of all clients; more may be started
     */
    public Nemesis(
            SimWorld world, ServerCluster cluster, ClientHosts clients, Plan plan, FaultBudget budget,
            Recorder recorder,
            Totals totals) {
        this.faults = new ArrayList<>(plan.faults());
        this.cluster = cluster;
        this.totals = totals;
        this.site = new FaultSite(world, cluster.machines(), clients.all(), new Episodes(world, totals));
        this.events = new ClusterEvents(world);
        this.targets = new TargetResolver(cluster, clients, events);
        HostFaults machines = new HostFaults(cluster, site.episodes(), budget, totals);
        cluster.nodes().forEach(server -> nodes.add(NodeFaults.of(server, site, machines, recorder)));
        this.metadataCorruption = new MetadataCorruption(site, cluster, plan, recorder);
        this.clocks = new ClockFaults(site, cluster, events, plan.topology().isMixed(), this::restart);
        this.clientKills = new ClientKills(site, clients.killable());
        this.careless = new CarelessOperator(site, cluster, nodes, machines, recorder);
        this.network = new NetworkFaults(site, cluster, plan, recorder);
        this.wrongStores = new WrongStores(site, cluster, machine -> node(machine).operator().restart());
        this.store = new ObjectStoreFaults(site, cluster);
        this.objectCorruption = new ObjectCorruption(site, cluster, recorder);
        TargetedFaults steps = new TargetedFaults(site, cluster, nodes, machines);
        this.leaders = new LeaderFaults(site, cluster.metadata(), events, steps, plan.settings().sessionTimeoutNanos());
        this.expansions = new IsrExpansionFaults(site, cluster.metadata(), events, steps);
        this.quorum = new QuorumFaults(site, events, steps);
        this.budget = budget;
        OfflineTools tools = new OfflineTools(site, nodes, machines);
        this.quorumLoss = new QuorumLoss(tools, cluster, events, metadataCorruption, plan, recorder);
        this.partitionCorruption = new PartitionCorruption(tools, cluster, events, plan, recorder);
        this.corruptTails = new CorruptTailPowerCut(cluster.nodes(), server -> node(server.node()), machines);
        this.windows = new WindowFaults(cluster, events, steps, totals, world::report);
        this.detector = new WindowDetector(targets, windows);
        this.waiting = plan.topology().isMixed()
                ? new WaitingPartitions(world, cluster, totals, this::restart) : null;
        machines.beforeLoss(() -> nodes.forEach(node -> node.corruption().restore()));
        site.episodes().listen((kind, moment) -> recorder.fault(kind.id(), moment.prefix()));
        cluster.metadata().observe(events);
        for (Fault fault : faults) {
            if (fault instanceof Fault.RarePath path) {
                world.faults().force(path.id(), path.permille());
            }
        }
    }

    /** Sets the action to run before the committed metadata from an offset onward is lost. */
    public void beforeMetadataLoss(LongConsumer action) {
        beforeMetadataLoss = action;
    }

    /** Schedules the faults. A fault whose time has already passed is injected immediately. */
    public void begin() {
        site.world().observeIo(detector);
        IntStream.range(0, faults.size()).forEach(this::schedule);
    }

    /** Schedules one more fault, after {@link #begin}. */
    public void add(Scheduled fault) {
        faults.add(fault);
        schedule(faults.size() - 1);
    }

    private void schedule(int index) {
        if (faults.get(index) instanceof Scheduled scheduled) {
            events.in(Nanos.ofMillis(scheduled.atMs()) - site.world().nowNanos(),
                    () -> outcomes.put(index, awaitTarget(scheduled)));
        }
    }

    /** Restarts a node at an operator's request. After the end of all faults, it does not wait for a shutdown. */
    public void restart(ServerNode server) {
        if (isHealed) {
            node(server.node()).operator().restart();
        } else {
            node(server.node()).processes().restart(RESTART_NANOS);
        }
    }

    /** Passes an event of a node to the faults that wait for a window or an ISR proposal. */
    public void onEvent(String node, Event event) {
        detector.onEvent(node, event);
        expansions.onEvent(event);
    }

    private static RandomSource detailsOf(Scheduled fault) {
        return new SeededRandom(fault.variant()).fork(fault.kind().id());
    }

    private FaultOutcome awaitTarget(Scheduled fault) {
        if (fault.target() instanceof Window window) {
            return windows.await(fault, window, detailsOf(fault));
        }
        var outcome = new FaultOutcome.Pending(FaultOutcome.skipped("its target did not exist at that time"));
        events.once(
                () -> targets.machine(fault.target()).isPresent(),
                TARGET_TIMEOUT_NANOS,
                () -> targets.machine(fault.target()).ifPresent(machine -> outcome.set(inject(fault, machine))));
        return outcome;
    }

    private FaultOutcome inject(Scheduled fault, SimNode machine) {
        if (site.excuses(FaultExcuse.LOSS_DURING_DISASTER_RECOVERY,
                budget.isRecoveringFromDisaster() && DESTRUCTIVE.contains(fault.kind()))) {
            return FaultOutcome.skipped("a disaster recovery procedure is in progress");
        }
        RandomSource random = detailsOf(fault);
        long nanos = Nanos.ofMillis(fault.durationMs());
        return switch (fault.kind()) {
            case KILL -> node(machine).processes().kill(nanos, fault.timing());
            case POWER_CUT -> node(machine).processes().cutPower(nanos, fault.timing());
            case POWER_CUT_AFTER_RESTART -> node(machine).processes().cutPowerAfterRestart(random);
            case CLEAN_RESTART -> node(machine).processes().restart(nanos);
            case PAUSE, CLIENT_PAUSE -> ProcessFaults.pause(fault.kind(), site, machine, nanos);
            case CLIENT_KILL -> clientKills.kill(machine, nanos);
            case CLOCK_DRIFT -> clocks.drift(machine, random);
            case CLOCK_FORWARD -> cluster.on(machine).map(server -> clocks.forward(server, random))
                    .orElseGet(() -> clocks.forward(machine, random));
            case CLOCK_BACK -> cluster.on(machine).map(server -> clocks.back(server, random))
                    .orElseGet(() -> clocks.back(machine, random));
            case CLOG -> network.clog(machine, nanos, random);
            case PARTITION -> fault.variant() == 0 && site.nodes().size() > 1 ? site.isolate(machine, nanos)
                    : network.partition(machine, nanos, random);
            case ONE_WAY_PARTITION -> network.partitionOneWay(machine, nanos, random);
            case RESET -> network.reset(machine, random);
            case HALF_OPEN -> network.halfOpen(machine, random);
            case DNS_OUTAGE -> network.disruptDns(machine, nanos, random);
            case ADDRESS_CHANGE -> network.changeAddress(machine, nanos, random);
            case REFUSE -> network.refuse(machine, nanos, random);
            case SLOW_LINK -> network.slow(machine, nanos, random);
            case SLOW_DISK -> node(machine).disk().slow(nanos, random);
            case STUCK_DISK -> node(machine).disk().stick(nanos);
            case FROZEN_DISK -> node(machine).disk().freeze(nanos, random);
            case READ_ERROR -> node(machine).disk().failReads(nanos, random);
            case WRITE_ERROR -> node(machine).disk().failWrites(nanos, random);
            case FLUSH_ERROR -> node(machine).disk().failFlushes(nanos, random);
            case FULL_DISK -> node(machine).disk().fill(nanos, random);
            case BIT_ROT -> flipBit(fault.target(), machine, nanos, random);
            case MISDIRECTED_WRITE -> node(machine).corruption().misdirect(nanos, random);
            case LOST_DISK -> node(machine).loss().lose(nanos, random);
            case LOST_CHECKPOINTS -> node(machine).checkpoints().lose(random);
            case CARELESS_OPERATOR -> careless.act(server(machine), fault.durationMs(), random);
            case STORE_OUTAGE -> store.fail(machine, nanos, random);
            case SLOW_STORE -> store.delay(machine, nanos, random);
            case BAD_STORE_READ -> store.corruptReads(machine, nanos, random);
            case WRONG_STORE -> wrongStores.mount(server(machine), nanos, random);
            case CORRUPT_OBJECT -> objectCorruption.corrupt(server(machine), nanos, random);
            case FAILOVER_CHAIN -> leaders.chain((Target.Leader) fault.target(), random);
            case ISOLATED_LEADER -> leaders.isolate((Target.Leader) fault.target(), random);
            case LATE_ISR_EXPANSION -> expansions.inject((Target.Leader) fault.target(), random);
            case CONTROLLER_CHAIN -> quorum.chain(random);
            case BLACKOUT -> quorum.blackout(random);
            case LOST_QUORUM -> quorumLoss.inject(random, beforeMetadataLoss);
            case CORRUPT_PARTITION -> partitionCorruption.inject((Target.Leader) fault.target(), random);
            default -> throw new IllegalStateException("no injection is known for " + fault);
        };
    }

    private FaultOutcome flipBit(Target target, SimNode machine, long nanos, RandomSource random) {
        if (target instanceof Target.MetadataLog) {
            return metadataCorruption.flip(server(machine), random);
        }
        RandomSource ofTail = random.fork("corrupt tail");
        return ofTail.nextInt(CORRUPT_TAIL_ONE_IN) == 0 && corruptTails.tryInject(server(machine), ofTail)
                ? FaultOutcome.HIT : node(machine).corruption().flip(nanos, random);
    }

    private ServerNode server(SimNode machine) {
        return cluster.on(machine).orElseThrow();
    }

    private NodeFaults node(SimNode machine) {
        return nodes.get(site.nodes().indexOf(machine));
    }

    /** The faults of the plan that were skipped or have hit nothing so far, each with its reason. */
    public List<MissedFault> missed() {
        List<MissedFault> missed = new ArrayList<>();
        for (int i = 0; i < faults.size(); i++) {
            String reason = outcome(i).missReason();
            if (reason != null) {
                missed.add(new MissedFault(faults.get(i), reason));
            }
        }
        return missed;
    }

    private FaultOutcome outcome(int index) {
        Fault fault = faults.get(index);
        if (fault instanceof Scheduled) {
            return outcomes.getOrDefault(index,
                    FaultOutcome.skipped("the fault phase ended before this fault was due"));
        }
        long hits = fault instanceof Fault.RarePath path ? site.world().faults().taken().getOrDefault(path.id(), 0L)
                : site.world().hits().count(requireNonNull(fault.kind().hit()));
        return hits > 0 ? FaultOutcome.HIT : Episodes.missOf(fault.kind());
    }

    /** Ends all faults, and starts the stopped nodes. */
    public void heal() {
        isHealed = true;
        events.end();
        expansions.end();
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
        if (waiting != null) {
            waiting.watch();
        }
        countLasting();
    }

    /** Checks why a node's process exited. An error exit is a violation unless an injected fault explains it. */
    public void onEnded(ServerNode server) {
        node(server.node()).operator().checkExit();
    }

    private void countLasting() {
        for (FaultKind kind : FaultKind.values()) {
            boolean hit = kind == FaultKind.RARE_PATHS
                    ? site.world().faults().taken().values().stream().anyMatch(times -> times > 0)
                    : kind.lasting() && site.world().hits().count(requireNonNull(kind.hit())) > 0;
            if (hit) {
                totals.hit(kind, 1);
            }
        }
    }
}
