package dev.seedlog.controller;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.controller.balance.Balancer;
import dev.seedlog.controller.budget.MetadataBudget;
import dev.seedlog.controller.budget.MetadataUsage;
import dev.seedlog.controller.budget.MutationQuotas;
import dev.seedlog.controller.call.BalancerRequests;
import dev.seedlog.controller.call.BalancerSettings;
import dev.seedlog.controller.call.ConfigSchema;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.ControllerSettings;
import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.controller.call.DelegationTokenSettings;
import dev.seedlog.controller.call.DelegationTokens;
import dev.seedlog.controller.call.PartitionIndex;
import dev.seedlog.controller.call.Voters;
import dev.seedlog.controller.config.MinIsrAgreement;
import dev.seedlog.controller.node.BrokerHeartbeatHandler;
import dev.seedlog.controller.node.EarlyFencing;
import dev.seedlog.controller.partition.LastKnownLeaderElections;
import dev.seedlog.controller.partition.LeadershipChanges;
import dev.seedlog.controller.placement.ReplicaCapacity;
import dev.seedlog.controller.session.BrokerSessions;
import dev.seedlog.env.RandomSource;
import dev.seedlog.machine.Command;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.ReplicatedStateMachine;
import dev.seedlog.metadata.BootstrapRecords;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.RecordApplier;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.WireMessage;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cluster controller, like Kafka's QuorumController: a replicated state machine on the {@code __cluster_metadata}
 * log. It holds the latest metadata image and the broker sessions, and runs periodic tasks such as fencing and leader
 * elections.
 *
 * <p>Each API has a handler, described by a {@link ControllerCall}. A handler does not modify the image. It returns a
 * {@link Decision}, which contains the records to append and the response, and {@link #apply} updates the image from
 * those records.
 */
public final class Controller implements ReplicatedStateMachine<MetadataRecord>, ControllerState {

    private static final int MAX_ELECTIONS_AT_ONCE = 1_000;

    private final ControllerSettings settings;
    private final ConfigSchema schema;
    private final RandomSource random;
    private final List<MetadataRecord> bootstrap;
    private final SupportedFeatures supported;
    private final MetadataBudget budget;
    private final RecordApplier applier;
    private final BrokerSessions sessions;
    private final Balancer balancer;
    private final LastKnownLeaderElections lastKnownLeaders = new LastKnownLeaderElections(this);
    private final MinIsrAgreement minIsr = new MinIsrAgreement(this);
    private final MutationQuotas mutations = new MutationQuotas();
    private DelegationTokens delegationTokens = new DelegationTokens(DelegationTokenSettings.DISABLED);
    private Predicate<ClientInfo> isAdministrator = client -> true;
    private Voters voters = Voters.NONE;
    private MetadataImage image = MetadataImage.EMPTY;
    private PartitionIndex partitions = new PartitionIndex(image.topics());
    private @Nullable MetadataImage beforeTransaction;
    private MetadataUsage usage = new MetadataUsage();
    @LateInit
    private MetadataUsage usageBeforeTransaction;
    private boolean active;
    private int predecessorId = -1;
    private long predecessorSilentNanos;
    private long nextRebalanceNanos = NEVER;
    private long nextUncleanElectionNanos = NEVER;
    private long nextNoOpNanos = NEVER;

    /**
     * @param random for topic ids and replica placement
     * @param bootstrap the records of {@code bootstrap.checkpoint}, for an empty log
     */
    public Controller(ControllerSettings settings, ConfigSchema schema, RandomSource random,
            List<MetadataRecord> bootstrap, SupportedFeatures supported, MetadataBudget budget) {
        this.budget = budget;
        this.settings = settings;
        this.schema = schema;
        this.random = random;
        this.bootstrap = List.copyOf(bootstrap);
        this.supported = supported;
        this.applier = new RecordApplier(supported);
        this.sessions = new BrokerSessions(settings.sessionTimeoutNanos());
        this.balancer = new Balancer(this);
    }

    /** Builds the command for a request, attributed to the user unless a node or an administrator sent it. */
    public <Q extends WireMessage, A extends WireMessage> Command<MetadataRecord, A> command(
            ControllerCall<Q, A> call, Q request, short version) {
        RequestContext context = call.client();
        Command<MetadataRecord, A> command = call.command(this, request, version);
        return context == null || isAdministrator.test(context.client()) ? command
                : command.by(context.client().user());
    }

    /**
     * Fences a broker early because its process seems to be dead. The response is false if that was not safe.
     *
     * @param brokerEpoch the broker epoch of the process
     * @param goneSinceNanos the last time the process was known to be alive; a later heartbeat prevents the fencing
     */
    public Command<MetadataRecord, Boolean> fenceEarly(int brokerId, long brokerEpoch, long goneSinceNanos) {
        return at -> new EarlyFencing(this).decide(brokerId, brokerEpoch, goneSinceNanos, at);
    }

    @Override
    public MetadataImage image() {
        return image;
    }

    @Override
    public PartitionIndex partitions() {
        return partitions;
    }

    @Override
    public void reset() {
        image = MetadataImage.EMPTY;
        partitions = new PartitionIndex(image.topics());
        usage = new MetadataUsage();
        beforeTransaction = null;
        sessions.clear();
        balancer.reset();
        active = false;
        nextRebalanceNanos = NEVER;
        nextUncleanElectionNanos = NEVER;
        nextNoOpNanos = NEVER;
    }

    @Override
    public void apply(MetadataRecord record, long offset) {
        MetadataImage before = image;
        switch (record.type()) {
            case BEGIN_TRANSACTION -> {
                beforeTransaction = image;
                usageBeforeTransaction = usage.copy();
            }
            case END_TRANSACTION -> beforeTransaction = null;
            case ABORT_TRANSACTION -> {
                usage = beforeTransaction == null ? usage : usageBeforeTransaction;
                image = beforeTransaction == null ? image : beforeTransaction;
                beforeTransaction = null;
                partitions = new PartitionIndex(image.topics());
            }
            default -> {
                image = applier.apply(before, record, offset);
                usage.apply(before, record);
                partitions.onApplied(record, image.topics());
            }
        }
        if (active) {
            lastKnownLeaders.onApplied(record);
            minIsr.onApplied(record);
        }
        sessions.onApplied(record, offset, before.cluster());
    }

    @Override
    public void admit(Decision<MetadataRecord, ?> decision, @Nullable String user) {
        budget.admit(image, usage, decision.records(), user != null);
    }

    /**
     * Becomes the active controller.
     *
     * @throws dev.seedlog.metadata.feature.UnsupportedFeatureException if the cluster has finalized features that this
     *     node does not support
     */
    @Override
    public Decision<MetadataRecord, ?> activate(DecisionPoint at) {
        MetadataImage certain = beforeTransaction == null ? image : beforeTransaction;
        certain.features().checkSupported(supported);
        active = true;
        sessions.beginAll(certain.cluster(), at.nowNanos());
        sessions.backdate(predecessorId, predecessorSilentNanos);
        scheduleRebalance(at);
        scheduleUncleanElections(at);
        scheduleNoOp(at);
        delegationTokens.scheduleCheck(at);
        balancer.activate(at);
        lastKnownLeaders.activate(at.nowNanos());
        minIsr.activate(at.nowNanos());
        if (!certain.isEmpty()) {
            return beforeTransaction == null ? Decision.read(null)
                    : Decision.atomic(List.of(BootstrapRecords.abortTransaction()), null);
        }
        List<MetadataRecord> first = BootstrapRecords.firstRecords(bootstrap, settings.minIsr());
        if (beforeTransaction != null) {
            first.add(0, BootstrapRecords.abortTransaction());
        }
        return Decision.atomic(first, null);
    }

    @Override
    public long nextDeadlineNanos() {
        return !active ? NEVER : LongStream.of(sessions.nextDeadlineNanos(image.cluster()),
                delegationTokens.nextCheckNanos(), nextUncleanElectionNanos, nextRebalanceNanos, nextNoOpNanos,
                lastKnownLeaders.nextDeadlineNanos(), balancer.nextDeadlineNanos(), minIsr.nextDeadlineNanos())
                .reduce(NEVER, Math::min);
    }

    /**
     * Fences a dead broker, whose session has expired. There is one decision per broker, so that each sees the result
     * of the previous one.
     */
    @Override
    public Decision<MetadataRecord, ?> onDeadline(DecisionPoint at) {
        for (int stale = sessions.stale(image.cluster(), at.nowNanos()); stale >= 0; stale =
                sessions.stale(image.cluster(), at.nowNanos())) {
            List<MetadataRecord> records = new BrokerHeartbeatHandler(this)
                    .fenceBroker(requireNonNull(image.cluster().broker(stale)), at);
            if (!records.isEmpty()) {
                return Decision.splittable(records, null);
            }
        }
        if (at.nowNanos() >= lastKnownLeaders.nextDeadlineNanos()) {
            List<MetadataRecord> elections = lastKnownLeaders.elect(MAX_ELECTIONS_AT_ONCE, at.nowNanos());
            if (!elections.isEmpty()) {
                return Decision.splittable(elections, null);
            }
        }
        if (minIsr.isCheckDue()) {
            return minIsr.check(at);
        }
        if (at.nowNanos() >= delegationTokens.nextCheckNanos()) {
            return delegationTokens.removeExpired(image, at);
        }
        DecisionBuilder<MetadataRecord> decision = new DecisionBuilder<>(at);
        if (at.nowNanos() >= nextNoOpNanos) {
            decision.append(MetadataRecord.noOp());
            decision.change(() -> scheduleNoOp(at));
            return decision.atomic(null);
        }
        LeadershipChanges changes = new LeadershipChanges(this);
        if (at.nowNanos() >= nextUncleanElectionNanos) {
            return elect(changes.uncleanLeaders(MAX_ELECTIONS_AT_ONCE), decision, () -> scheduleUncleanElections(at));
        }
        if (at.nowNanos() >= nextRebalanceNanos) {
            return elect(changes.preferredLeaders(MAX_ELECTIONS_AT_ONCE, sessions), decision,
                    () -> scheduleRebalance(at));
        }
        return at.nowNanos() < balancer.nextDeadlineNanos() ? Decision.read(null) : balancer.onDeadline(at);
    }

    private static Decision<MetadataRecord, ?> elect(List<MetadataRecord> elections,
            DecisionBuilder<MetadataRecord> decision, Runnable scheduleNext) {
        elections.forEach(decision::append);
        if (elections.size() < MAX_ELECTIONS_AT_ONCE) {
            decision.change(scheduleNext);
        }
        return decision.unasked();
    }

    private void scheduleUncleanElections(DecisionPoint at) {
        // Partitions without a leader are tried again after unclean.leader.election.interval.ms.
        nextUncleanElectionNanos = after(settings.intervals().uncleanElectionNanos(), at);
    }

    private void scheduleRebalance(DecisionPoint at) {
        // With auto.leader.rebalance.enable, this repeats after leader.imbalance.check.interval.seconds.
        nextRebalanceNanos = after(settings.intervals().preferredElectionNanos(), at);
    }

    /** Appends a record to an idle log now and then, to show that the quorum commits (KIP-835). */
    private void scheduleNoOp(DecisionPoint at) {
        // An idle log gets a record after metadata.max.idle.interval.ms.
        nextNoOpNanos = after(settings.intervals().noOpNanos(), at);
    }

    private static long after(long intervalNanos, DecisionPoint at) {
        return intervalNanos == 0 ? NEVER : at.nowNanos() + intervalNanos;
    }

    /**
     * Records the quorum's previous leader before this controller becomes active. If that node is also a broker, the
     * time that the quorum waited for it counts towards its session timeout.
     *
     * @param nodeId -1 if it is unknown, or this node
     */
    public void succeed(int nodeId, long fetchTimeoutNanos) {
        predecessorId = nodeId;
        predecessorSilentNanos = fetchTimeoutNanos;
    }

    /** Reports the heartbeats of brokers, the clients that have a quota, the budgets, and the balancer. */
    public void report(MetricReport report, long nowNanos) {
        sessions.report(report, image.cluster(), nowNanos);
        mutations.report(report, nowNanos);
        budget.report(report, image, usage);
        balancer.report(report, nowNanos);
    }

    /** Sets the time over which clients accumulate unused {@code controller_mutation_rate}. */
    public void saveMutationsFor(long nanos) {
        mutations.saveFor(nanos);
    }

    /** Sets which clients may use the metadata capacity reserved for administrators. By default, all clients may. */
    public void reserveFor(Predicate<ClientInfo> administrators) {
        isAdministrator = administrators;
    }

    /** Gives the controller access to the quorum's voters. By default, it assumes that there are no other voters. */
    public void shareQuorumWith(Voters quorum) {
        voters = quorum;
    }

    @Override
    public Voters voters() {
        return voters;
    }

    @Override
    public BalancerRequests balancer() {
        return balancer;
    }

    @Override
    public BalancerSettings balancerSettings() {
        return BalancerSettings.of(schema.effectiveNodeConfig(image.configs()));
    }

    /** Sets how delegation tokens are created. Without this, they are disabled. */
    public void createDelegationTokens(DelegationTokenSettings by) {
        delegationTokens = new DelegationTokens(by);
    }

    @Override
    public MutationQuotas mutations() {
        return mutations;
    }

    @Override
    public List<String> warnings() {
        return Stream.concat(budget.warnings(image, usage).stream(), minIsr.warning().stream()).toList();
    }

    @Override
    public ReplicaCapacity replicaCapacity() {
        int maxDiskPercent = balancerSettings().maxDiskPercent();
        return new ReplicaCapacity(broker -> budget.maxReplicas(broker, image), usage,
                broker -> sessions.storage().isAbove(broker, maxDiskPercent));
    }

    @Override
    public DelegationTokens delegationTokens() {
        return delegationTokens;
    }

    @Override
    public ControllerSettings settings() {
        return settings;
    }

    @Override
    public ConfigSchema schema() {
        return schema;
    }

    @Override
    public RandomSource random() {
        return random;
    }

    @Override
    public SupportedFeatures supported() {
        return supported;
    }

    @Override
    public BrokerSessions sessions() {
        return sessions;
    }

    @Override
    public long registrationOffset(int brokerId) {
        return sessions.registrationOffset(brokerId);
    }
}
