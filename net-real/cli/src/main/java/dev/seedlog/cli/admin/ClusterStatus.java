package dev.seedlog.cli.admin;

import static java.util.Objects.requireNonNull;

import dev.seedlog.cli.client.Cell;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.ObjectDescription;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.cli.client.Table;
import dev.seedlog.cli.tier.StoreViews;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.client.admin.ClusterCalls;
import dev.seedlog.client.admin.MetadataCalls;
import dev.seedlog.client.admin.QuorumCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.extension.BalancerAction;
import dev.seedlog.wire.extension.BalancerState;
import dev.seedlog.wire.extension.BalancerStatusField;
import dev.seedlog.wire.extension.BrokerStatus;
import dev.seedlog.wire.extension.StoreStatus;
import dev.seedlog.wire.message.MetadataResponse;
import dev.seedlog.wire.message.MetadataResponse.MetadataResponsePartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A snapshot of the state of the brokers, quorum and partitions, including any health problems. */
public final class ClusterStatus {

    /** A node that has not responded or fetched for this long counts as unreachable. An election is shorter. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(5);
    private static final long FETCH_POLL_MS = 100;
    private static final int MAX_PARTITION_ROWS = 20;
    private static final String SEEDLOG = "Seedlog";
    private static final String KAFKA = "Kafka";
    private static final String UNDER_MIN_ISR_ACTION = "Below min.insync.replicas, writes and offset commits fail,"
            + " and new records can be neither read nor expired. If the replicas cannot return soon, 'seedlog config"
            + " set --cluster min.insync.replicas=1' accepts a single copy for topics without their own value. Undo it"
            + " with 'seedlog config unset'.";
    private static final String UP = "up";
    private static final String UNREACHABLE = "unreachable";

    private final ClientSession session;
    private final Duration maxWait;
    private final List<String> problems = new ArrayList<>();
    private final Map<Integer, String> software = new TreeMap<>();
    private final ObjectDescription report = new ObjectDescription();

    private ClusterStatus(ClientSession session) {
        this.session = session;
        this.maxWait = session.timeout().compareTo(MAX_SILENCE) < 0 ? session.timeout() : MAX_SILENCE;
    }

    /**
     * Asks the cluster.
     *
     * @param listsAll whether the report has all unhealthy partitions, or only the worst
     * @throws CommandFailure if no broker responds
     */
    public static ClusterStatus of(ClientSession session, boolean listsAll) {
        ClusterStatus status = new ClusterStatus(session);
        status.collect(listsAll);
        return status;
    }

    /** The reasons why a cluster is unhealthy. */
    public static List<String> problemsOf(ClientSession session) {
        return of(session, false).problems;
    }

    boolean isHealthy() {
        return problems.isEmpty();
    }

    public ObjectDescription report() {
        return report;
    }

    private void collect(boolean listsAll) {
        List<ClusterCalls.Broker> brokers = listBrokers();
        // A broker that hangs is fenced only when its session expires, so each one is asked directly.
        Map<Integer, Pending<Map<Integer, Integer>>> probes = new TreeMap<>();
        brokers.stream().filter(broker -> !broker.isFenced()).forEach(broker -> probes.put(broker.id(), session
                .start("reach broker " + broker.id(),
                        ClusterCalls.announcedLevels(new AdminCall.BrokerAt(broker.address())), maxWait)));
        Map<Integer, Pending<BrokerStatus>> details = new TreeMap<>();
        brokers.stream().filter(broker -> !broker.isFenced()).forEach(broker -> details.put(broker.id(), session
                .start("describe the log directories of broker " + broker.id(),
                        ClusterCalls.details(new AdminCall.BrokerAt(broker.address())), maxWait)));
        MetadataResponse metadata = session.call("describe the topics", MetadataCalls.describe(null));
        List<MetadataResponsePartition> partitions =
                metadata.topics().stream().flatMap(topic -> topic.partitions().stream()).toList();

        probes.forEach(this::noteSoftware);
        report.table("BROKERS", brokers(brokers, probes, details, partitions));
        report.table("AUTHENTICATION FAILURES", authenticationFailures(details));
        Map<Integer, BrokerStatus> live = new TreeMap<>();
        details.forEach((id, call) -> live.put(id, call.error() == ErrorCode.NONE ? call.get() : BrokerStatus.UNKNOWN));
        live.keySet().removeIf(id -> requireNonNull(probes.get(id)).error() != ErrorCode.NONE);
        addProblems(details, live.keySet());
        addStore(details);
        List<Integer> silent = live.keySet().stream()
                .filter(id -> SEEDLOG.equals(software.get(id)) && BrokerStatus.UNKNOWN.equals(live.get(id))).toList();
        if (!silent.isEmpty()) {
            report.sentences("NOTES", List.of("Disks, replica states and the object store were not checked on brokers "
                    + silent + ". The request timed out, or the user may not describe the cluster."));
        }
        addQuarantinedLogs(live, listsAll);
        ReplicaDiagnosis replicas = new ReplicaDiagnosis(live);
        List<UnhealthyPartition> unhealthy = UnhealthyPartition.findAll(session, metadata, replicas);
        Optional<String> ofReplicas = TooFewReplicas.warning(session, metadata,
                brokers.stream().filter(broker -> live.containsKey(broker.id())).toList(), maxWait, listsAll);
        // The requests to the controller are last: without an active one, they block their connection.
        Pending<QuorumCalls.Quorum> quorum = describeQuorum();
        Object leader = addQuorum(quorum);
        boolean hasController = quorum.error() == ErrorCode.NONE;
        addUnhealthy(hasController ? UnhealthyPartition.withoutMoves(session, unhealthy, maxWait) : unhealthy,
                replicas, listsAll);
        report.field("HEALTH", isHealthy() ? "healthy" : "unhealthy")
                .field("PROBLEMS", new Cell(isHealthy() ? "none" : String.join("; ", problems), problems))
                .field("CLUSTER", metadata.clusterId()).field("ACTIVE CONTROLLER", leader)
                .field("TOPICS", metadata.topics().size()).field("PARTITIONS", partitions.size());
        if (hasController) {
            addBalancer();
        }
        addWarnings(live, hasController, ofReplicas);
    }

    /** A warning does not make the cluster unhealthy. */
    private void addWarnings(Map<Integer, BrokerStatus> brokers, boolean hasController, Optional<String> ofReplicas) {
        List<String> warnings = new ArrayList<>(ofReplicas.stream().toList());
        brokers.forEach(
                (id, status) -> status.warnings().forEach(text -> warnings.add("Broker " + id + ": " + text)));
        if (hasController) {
            Pending<List<String>> ofController =
                    session.start("read the controller's warnings", ClusterCalls.controllerWarnings(), maxWait);
            if (ofController.error() == ErrorCode.NONE) {
                ofController.get().forEach(text -> warnings.add("Active controller: " + text));
            }
        }
        report.sentences("WARNINGS", warnings);
    }

    /** Shows what an operator may have forgotten. None of it makes the cluster unhealthy. */
    private void addBalancer() {
        Pending<BalancerStatusField> status =
                session.start("read the balancer's status", BalancerCalls.status(), maxWait);
        if (status.error() != ErrorCode.NONE) {
            return;
        }
        if (!status.get().state().equals(BalancerState.IDLE.name())) {
            String state = status.get().state().toLowerCase(Locale.ROOT);
            report.field("BALANCER", new Cell(state + "; see 'seedlog balance status'", state));
        }
        List<Integer> leaving = status.get().goals().stream()
                .filter(goal -> goal.action().equals(BalancerAction.DECOMMISSION.name()))
                .map(BalancerStatusField.GoalEntry::brokerId).toList();
        if (!leaving.isEmpty()) {
            report.field("DECOMMISSIONING", leaving);
        }
        if (!status.get().inMaintenance().isEmpty()) {
            report.field("IN MAINTENANCE", status.get().inMaintenance());
        }
    }

    private void noteSoftware(int broker, Pending<Map<Integer, Integer>> levels) {
        if (levels.error() == ErrorCode.NONE) {
            levels.get().forEach((id, level) -> software.putIfAbsent(id, level > 0 ? SEEDLOG : KAFKA));
            software.put(broker, levels.get().isEmpty() ? KAFKA : SEEDLOG);
        }
    }

    /** The first broker may hang. Its connection is then closed, so that a second call reaches another one. */
    private List<ClusterCalls.Broker> listBrokers() {
        AdminCall<List<ClusterCalls.Broker>> call = ClusterCalls.brokers(SimpleCall.ANY);
        Pending<List<ClusterCalls.Broker>> first = session.start("list the brokers", call, maxWait);
        return first.error() != ErrorCode.REQUEST_TIMED_OUT ? first.get()
                : session.start("list the brokers", call, maxWait).get();
    }

    private Table brokers(List<ClusterCalls.Broker> brokers, Map<Integer, Pending<Map<Integer, Integer>>> probes,
            Map<Integer, Pending<BrokerStatus>> details, List<MetadataResponsePartition> partitions) {
        Table table = new Table("ID", "ADDRESS", "RACK", "STATE", "LEADERS", "REPLICAS", "QUARANTINED", "SOFTWARE");
        for (ClusterCalls.Broker broker : brokers) {
            Pending<?> probe = probes.get(broker.id());
            String state = "fenced";
            if (probe != null) {
                state = probe.error() == ErrorCode.NONE ? UP : UNREACHABLE;
            }
            if (!state.equals(UP)) {
                problems.add("broker " + broker.id() + " is " + state);
            }
            Pending<BrokerStatus> detail = details.get(broker.id());
            boolean isUnreadable = detail != null && detail.error() == ErrorCode.NONE
                    && detail.get().equals(BrokerStatus.UNREADABLE);
            table.add(broker.id(), broker.address(), broker.rack(), isUnreadable ? "unknown" : state,
                    partitions.stream().filter(partition -> partition.leaderId() == broker.id()).count(),
                    partitions.stream().filter(partition -> partition.replicaNodes().containsInt(broker.id())).count(),
                    sizeOf(detail), software.get(broker.id()));
        }
        return table;
    }

    /** Null if the broker is down, is not Seedlog, or the user may not describe the cluster. */
    private static @Nullable Cell sizeOf(@Nullable Pending<BrokerStatus> call) {
        return call == null || call.error() != ErrorCode.NONE || call.get().quarantinedBytes() < 0 ? null
                : Cell.ofBytes(call.get().quarantinedBytes());
    }

    private Table authenticationFailures(Map<Integer, Pending<BrokerStatus>> details) {
        Table table = new Table("BROKER", "AT", "REASON");
        details.forEach((id, call) -> {
            Map<String, String> reasons =
                    call.error() == ErrorCode.NONE ? call.get().authenticationFailures() : Map.of();
            reasons.forEach((address, reason) -> table.add(id, address, reason));
            if (!reasons.isEmpty()) {
                problems.add("broker " + id + " failed to authenticate to " + String.join(", ", reasons.keySet()));
            }
        });
        return table;
    }

    private void addQuarantinedLogs(Map<Integer, BrokerStatus> brokers, boolean listsAll) {
        Table table = new Table("BROKER", "PATH", "SIZE", "REASON");
        brokers.forEach((id, status) -> status.quarantinedLogs().stream()
                .limit(listsAll ? Long.MAX_VALUE : MAX_PARTITION_ROWS)
                .forEach(log -> table.add(id, log.path(), Cell.ofBytes(log.sizeBytes()), log.reason())));
        report.table("QUARANTINED LOGS", table);
    }

    /** Every shard contributes to a broker's status, so a stalled shard delays the response. */
    private void addProblems(Map<Integer, Pending<BrokerStatus>> details, Set<Integer> reachable) {
        details.forEach((id, call) -> {
            if (call.error() == ErrorCode.NONE) {
                call.get().problems().forEach(problem -> problems.add("broker " + id + " " + problem));
            } else if (call.error() == ErrorCode.REQUEST_TIMED_OUT && reachable.contains(id)) {
                problems.add("broker " + id + " did not report its state in time; a shard or a disk may be stalled");
            }
        });
    }

    private void addStore(Map<Integer, Pending<BrokerStatus>> details) {
        StoreViews views = new StoreViews();
        details.forEach(
                (id, call) -> views.add(id, call.error() == ErrorCode.NONE ? call.get().store() : StoreStatus.NONE));
        views.addTo(report);
        problems.addAll(views.problems());
    }

    /** Adds the voters, and returns the value that names their leader. */
    private @Nullable Object addQuorum(Pending<QuorumCalls.Quorum> described) {
        Table table = new Table("ID", "ADDRESS", "STATE", "END OFFSET", "LAG", "SOFTWARE");
        report.table("QUORUM", table);
        if (described.error() == ErrorCode.CLUSTER_AUTHORIZATION_FAILED) {
            return new Cell("unknown (the user may not describe the cluster)", null);
        }
        if (described.error() == ErrorCode.UNSUPPORTED_VERSION) {
            return new Cell("unknown (the brokers do not describe a quorum)", null);
        }
        if (described.error() != ErrorCode.NONE) {
            problems.add("no active controller responds");
            return null;
        }
        long askedMs = described.get().nowMs();
        QuorumCalls.Quorum quorum = awaitFetches(described.get(), askedMs);
        for (QuorumCalls.Replica voter : quorum.voters().stream()
                .sorted(Comparator.comparingInt(QuorumCalls.Replica::id)).toList()) {
            String followerState = voter.lastFetchMs() < askedMs ? UNREACHABLE : "follower";
            String state = voter.id() == quorum.leaderId() ? "leader" : followerState;
            if (state.equals(UNREACHABLE)) {
                problems.add("controller " + voter.id() + " is " + state);
            }
            boolean hasFetched = voter.logEndOffset() >= 0;
            table.add(voter.id(), voter.address(), state, hasFetched ? voter.logEndOffset() : null,
                    hasFetched ? Math.max(0, quorum.highWatermark() - voter.logEndOffset()) : null,
                    software.get(voter.id()));
        }
        return new Cell(quorum.leaderId() + " (epoch " + quorum.leaderEpoch() + ")", quorum.leaderId());
    }

    /**
     * Describes the quorum until each voter has fetched again or is silent for too long. One that has just stopped must
     * not pass for healthy, because a rolling restart would then stop the next one.
     */
    private QuorumCalls.Quorum awaitFetches(QuorumCalls.Quorum first, long askedMs) {
        QuorumCalls.Quorum quorum = first;
        for (long waitedMs = 0; waitedMs < maxWait.toMillis(); waitedMs += FETCH_POLL_MS) {
            long minMs = quorum.nowMs() - MAX_SILENCE.toMillis();
            if (quorum.voters().stream().noneMatch(each -> each.lastFetchMs() >= minMs && each.lastFetchMs() < askedMs)
                    || !session.sleep(FETCH_POLL_MS)) {
                break;
            }
            Pending<QuorumCalls.Quorum> next = describeQuorum();
            if (next.error() != ErrorCode.NONE) {
                break;
            }
            quorum = next.get();
        }
        return quorum;
    }

    private Pending<QuorumCalls.Quorum> describeQuorum() {
        return session.start("describe the quorum", QuorumCalls.describe(), maxWait);
    }

    private void addUnhealthy(List<UnhealthyPartition> unhealthy, ReplicaDiagnosis replicas, boolean listsAll) {
        unhealthy.stream()
                .collect(Collectors.groupingBy(UnhealthyPartition::problem, TreeMap::new, Collectors.counting()))
                .forEach((problem, count) -> problems.add(count + (count == 1 ? " partition is " : " partitions are ")
                        + problem));
        int rows = listsAll ? unhealthy.size() : Math.min(unhealthy.size(), MAX_PARTITION_ROWS);
        Table table = new Table("TOPIC", "PARTITION", "PROBLEM", "LEADER", "REPLICAS", "ISR", "REPLICA STATES");
        for (UnhealthyPartition each : unhealthy.subList(0, rows)) {
            MetadataResponsePartition state = each.state();
            table.add(each.topic(), state.partitionIndex(), each.problem(),
                    state.leaderId() < 0 ? null : state.leaderId(), state.replicaNodes(),
                    state.isrNodes(), replicas.statesOf(each));
        }
        report.table("UNHEALTHY PARTITIONS" + (rows == unhealthy.size() ? ""
                : " (" + rows + " of " + unhealthy.size() + "; --all lists all)"), table);
        List<String> actions = new ArrayList<>(replicas.nextActions(unhealthy));
        if (unhealthy.stream().anyMatch(each -> each.problem() == UnhealthyPartition.Problem.UNDER_MIN_ISR)) {
            actions.add(UNDER_MIN_ISR_ACTION);
        }
        report.sentences("NEXT ACTIONS", listsAll ? actions : actions.stream().limit(MAX_PARTITION_ROWS).toList());
    }
}
