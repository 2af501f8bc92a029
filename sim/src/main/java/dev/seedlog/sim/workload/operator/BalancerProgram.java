package dev.seedlog.sim.workload.operator;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.Nanos;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.sim.workload.client.ActingShard;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.plan.ClusterPlan;
import dev.seedlog.wire.extension.BalancerAction;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A simulated operator that decommissions, adds and restarts brokers, and gives the balancer random goals and limits.
 * When a decommissioned broker is restarted, it joins as a new, empty broker.
 *
 * <p>When the workload ends, the operator takes all brokers out of maintenance, adds the missing brokers, and waits
 * until the balancer is idle. A decommission is cancelled only if it cannot complete with the remaining brokers.
 */
public final class BalancerProgram implements NodeProgram {

    /** The name of this client's host. */
    public static final String NAME = "balancer-operator";

    /** A broker forwards a request to the balancer for up to 30 s. */
    private static final long STRAY_NANOS = Nanos.ofSeconds(35);
    private static final long MEAN_PAUSE_NANOS = Nanos.ofMillis(1_500);

    private final Workload workload;
    private final ClientSettings client;
    private final ClusterPlan.Shape shape;

    public BalancerProgram(Workload workload, ClientSettings client, ClusterPlan.Shape shape) {
        this.workload = workload;
        this.client = client;
        this.shape = shape;
    }

    @Override
    public ShardProgram createShard(ShardEnv env, NodeControl control) {
        Shard shard = new Shard(workload, client, env, control, shape);
        workload.await(() -> shard.openWork);
        workload.clusterWork().setBalancing(true);
        return shard;
    }

    private enum Action {
        BALANCE,
        CANCEL,
        DECOMMISSION,
        CANCEL_DECOMMISSION,
        ADD_BROKER,
        MAINTENANCE,
        RESTART,
        CHANGE_REPLICATION_FACTOR,
        MOVE_PARTITION,
        CHANGE_LIMITS;

        /** Each run leaves out a quarter of the actions, but removes and adds brokers. */
        static List<Action> some(RandomSource random) {
            return Stream.concat(Stream.of(DECOMMISSION, ADD_BROKER, ADD_BROKER),
                    Stream.of(values()).filter(action -> random.nextInt(4) > 0)).toList();
        }
    }

    /** The client's logic, which runs on a single event loop. */
    private static final class Shard extends ActingShard<Action> {
        private final ClusterPlan.Shape shape;
        private final StrayRequests strays = new StrayRequests(STRAY_NANOS);
        @LateInit
        private GoalActions goals;
        @LateInit
        private BrokerActions brokers;
        private boolean hasStrays = true;
        private @Nullable String openWork = "the balancer's operator waits for results";

        private Shard(Workload workload, ClientSettings client, ShardEnv env, NodeControl control,
                ClusterPlan.Shape shape) {
            super(workload, client, env, control, NAME, Action.some(env.random().fork("actions")), MEAN_PAUSE_NANOS);
            this.shape = shape;
        }

        @Override
        protected void prepare() {
            goals = new GoalActions(workload(), admin(), random(), shape);
            brokers = new BrokerActions(workload(), env(), admin(), goals, shape);
        }

        @Override
        protected void act(Action action) {
            int broker = shape.brokers().get(random().nextInt(shape.brokers().size()));
            switch (action) {
                case BALANCE -> goals.submit(BalancerCalls.of(BalancerAction.BALANCE));
                case CANCEL -> goals.submit(BalancerCalls.of(BalancerAction.CANCEL));
                case DECOMMISSION -> brokers.decommission(broker, random().nextInt(4) == 0);
                case CANCEL_DECOMMISSION -> brokers.cancelDecommissions();
                case ADD_BROKER -> brokers.addMissing();
                case MAINTENANCE -> brokers.switchMaintenance(broker);
                case RESTART -> brokers.restartIfSafe(broker);
                case CHANGE_REPLICATION_FACTOR -> goals.changeSomeFactor();
                case MOVE_PARTITION -> goals.moveSomePartition();
                default -> goals.changeLimits();
            }
        }

        @Override
        protected void finish() {
            hasStrays = hasStrays && !strays.isOver(admin().pending(), env().clock().nanoTime());
            if (admin().pending() == 0) {
                brokers.addMissing();
                if (!hasStrays) {
                    goals.raiseLimits();
                    brokers.removeObstacles();
                }
            }
            if (!hasStrays) {
                openWork = unsettled(workload().clusterWork().nodes().metadata());
                workload().clusterWork().setBalancing(openWork != null);
            }
        }

        private @Nullable String unsettled(MetadataImage image) {
            BalancerImage state = BalancerImage.of(image);
            if (!shape.brokers().stream().allMatch(image.cluster()::isActive)) {
                return "only the brokers " + shape.brokers().stream().filter(image.cluster()::isActive).toList()
                        + " have joined; the balancer has " + state.entries();
            }
            BalancerImage atRest = BalancerImage.of(MetadataImage.EMPTY)
                    .withBalancedBrokers(goals.endsAutomatic() ? shape.brokers() : List.of());
            return goals.hasRaisedLimits() && state.equals(atRest) ? null
                    : "the balancer has not stabilized: " + state.entries();
        }
    }
}
