package dev.seedlog.sim.oracle.deadline;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.Subject;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.oracle.replica.ClockSkew;
import dev.seedlog.sim.oracle.replica.ReplicaWatch;
import dev.seedlog.sim.oracle.response.Exchange;
import dev.seedlog.sim.oracle.response.WireTap;
import dev.seedlog.sim.plan.OptionalClient;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.engine.HostEvent;
import dev.seedlog.simworld.engine.IoObserver;
import dev.seedlog.txn.Transaction;
import dev.seedlog.txn.TransactionRecord;
import dev.seedlog.txn.TransactionState;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.coordinator.TransactionLogValue;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Dispatches messages, records, events and appends to the {@link TimerWatch}es, which check that timeouts are enforced.
 * This class checks transaction timeouts itself.
 */
public final class DeadlineWatches implements IoObserver, WireTap.RequestObserver, RecordEvents.RecordObserver {

    private static final Set<Api> APIS = EnumSet.of(Api.BROKER_HEARTBEAT, Api.CONSUMER_GROUP_HEARTBEAT,
            Api.STREAMS_GROUP_HEARTBEAT, Api.SHARE_GROUP_HEARTBEAT, Api.HEARTBEAT, Api.JOIN_GROUP, Api.SYNC_GROUP,
            Api.OFFSET_COMMIT, Api.SHARE_FETCH, Api.SHARE_ACKNOWLEDGE);

    private final ServerCluster cluster;
    private final Leaderships leaderships;
    private final Deadlines deadlines;
    private final IsrDeadlines isrs;
    private final List<TimerWatch> watches;

    public DeadlineWatches(SimWorld world, ServerCluster cluster, Recorder recorder, Plan plan) {
        this.cluster = cluster;
        leaderships = new Leaderships(cluster, recorder);
        deadlines = new Deadlines(world, leaderships, recorder);
        isrs = new IsrDeadlines(world, cluster, leaderships, deadlines);
        watches = new ArrayList<>(List.of(new ControllerDeadlines(cluster, leaderships, deadlines), isrs,
                new MemberDeadlines(leaderships, deadlines), new ClassicDeadlines(world, leaderships, deadlines),
                new LockDeadlines(world, cluster, leaderships, deadlines, recorder)));
        Set<Api> apis = EnumSet.copyOf(APIS);
        if (OptionalClient.of(plan).contains(OptionalClient.EXPIRATION)) {
            apis.addAll(
                    List.of(Api.LEAVE_GROUP, Api.INIT_PRODUCER_ID, Api.END_TXN, Api.PRODUCE, Api.DESCRIBE_PRODUCERS));
            CoordinatorExpirations expirations =
                    new CoordinatorExpirations(leaderships, deadlines, recorder, new ClockSkew(world, cluster),
                            plan.settings().node());
            world.observeIo(expirations);
            watches.add(expirations);
            watches.add(new ProducerExpirations(world, leaderships, deadlines, recorder));
        }
        cluster.metadata().observe(leaderships);
        world.observeIo(new WireTap(world, apis, Integer.MAX_VALUE, this::onSent).observeRequests(this));
        world.observeIo(this);
    }

    public void onEvent(ServerNode server, Event event) {
        leaderships.onEvent(server, event);
        watches.forEach(each -> each.onEvent(server, event));
        if (event instanceof HostEvent.Resumed) {
            deadlines.onResumed(server);
        }
    }

    public void onHighWatermark(ServerNode server, TopicPartition partition, long offset) {
        if (leaderships.onHighWatermark(server, partition, offset)) {
            isrs.onHighWatermark(server, partition);
        }
    }

    @Override
    public void onWrite(String node, String path) {
        TopicPartition partition =
                path.endsWith(".log") ? ReplicaWatch.partition(path.substring(0, path.lastIndexOf('/'))) : null;
        if (partition != null) {
            isrs.onAppend(node, partition);
        }
    }

    @Override
    public void onCommitted(GroupRecord record) {
        watches.forEach(each -> each.onCommitted(record));
    }

    /** A coordinator aborts a transaction at its first check after the timeout (KIP-98). */
    @Override
    public void onCommitted(TransactionRecord record) {
        watches.forEach(each -> each.onCommitted(record));
        Subject id = Subject.transaction(record.transactionalId());
        Obligation abort = new Obligation(Duty.ABORT, id, id.name());
        TransactionLogValue value = record.value();
        if (value != null && new Transaction(id.name(), value).state() == TransactionState.ONGOING) {
            deadlines.begin(abort, () -> leaderships.coordinator(id), leader -> value.transactionTimeoutMs()
                    + leader.setting(BrokerConfigKeys.TRANSACTION_ABORT_TIMED_OUT_TRANSACTION_CLEANUP_INTERVAL_MS));
        } else {
            deadlines.discharge(abort);
        }
    }

    @Override
    public void onReceived(WireTap.Received request) {
        pass(request, deadlines::beginRenewal);
    }

    @Override
    public void onFinished(WireTap.Received request) {
        pass(request, deadlines::endRenewal);
    }

    private void pass(WireTap.Received request, Consumer<Obligation> renewal) {
        WireMessage message = request.message();
        for (TimerWatch watch : watches) {
            watch.renewedBy(request).forEach(renewal);
            if (message != null) {
                watch.onRequest(message);
            }
        }
    }

    private void onSent(Exchange exchange) {
        if (exchange.response() != null) {
            watches.forEach(each -> each.onResponse(exchange));
        }
    }

    @Override
    public void afterEvent() {
        deadlines.check();
    }
}
