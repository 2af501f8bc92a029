package dev.seedlog.server.share;

import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.group.DynamicGroupConfig;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.fetch.PartitionReader;
import dev.seedlog.request.RequestContext;
import dev.seedlog.server.config.EffectiveBrokerConfigs;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.service.BrokerService;
import dev.seedlog.server.service.BrokerShard;
import dev.seedlog.server.service.ShareRequests;
import dev.seedlog.server.service.ShareStateClient;
import dev.seedlog.wire.WireMessage;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves share groups on one shard (event loop thread). Manages the share sessions opened on the shard's connections,
 * and the share partitions that the shard leads.
 */
public final class ShareService implements BrokerService {

    private static final Logger LOG = LoggerFactory.getLogger(ShareService.class);

    private final BrokerShard shard;
    private final ShareContext context;
    private final ShareMessageChannel mailbox;
    private final SharePartitions partitions;
    private final PartitionSide partitionSide;
    private final ShareSessions sessions;
    private final ShareFetchHandler fetches;
    private boolean isStopped;

    /** Forwards a request to another shard. */
    @FunctionalInterface
    public interface OtherShards {

        /** {@code then} receives the response, unless the client disconnects before. */
        void ask(int shard, RequestContext context, WireMessage request, Consumer<WireMessage> then);
    }

    /** {@code reader} is that of the shard's fetches. */
    public ShareService(BrokerShard shard, ShareStateClient states, PartitionReader reader, OtherShards others) {
        this.shard = shard;
        context = new ShareContext(shard,
                new DynamicGroupConfig(shard.metadata(), new EffectiveBrokerConfigs(shard.node())::of), states, reader,
                new ShareMetrics(shard.env().clock()), new RepeatedEvents(LOG::warn),
                new DeadLetterScheduler(shard.turnBudget()), new DeadLetterSender(shard.brokers()));
        mailbox = new ShareMessageChannel(shard.mailbox(), shard.env().timers(), this::dispatch);
        partitions = new SharePartitions(context);
        partitionSide = new PartitionSide(context, partitions, mailbox);
        sessions = new ShareSessions(context, mailbox);
        fetches = new ShareFetchHandler(shard, sessions, mailbox, others);
    }

    @Override
    public void register(ApiTable apis) {
        fetches.register(apis);
    }

    @Override
    public void onMetadata(MetadataDelta delta) {
        if (!ShareRequests.areEnabled(delta.after())) {
            sessions.all().forEach(session -> session.close(true));
        } else if (delta.before().configs() != delta.after().configs()) {
            partitions.all().forEach(SharePartition::advance);
        }
    }

    @Override
    public boolean onMessage(int from, ShardMessage message) {
        if (message instanceof ShareMessage ofShares) {
            dispatch(from, ofShares);
            mailbox.deliver();
            return true;
        }
        return false;
    }

    private void dispatch(int from, ShareMessage message) {
        if (!(message instanceof ShareMessage.ToPartitions ofSession)) {
            sessions.onMessage(from, message);
        } else if (!isStopped) {
            partitionSide.onMessage(from, ofSession);
        }
    }

    @Override
    public void report(MetricReport report) {
        context.metrics().report(report, sessions.all(),
                shard.node().config().getBoolean(BrokerConfigKeys.SEEDLOG_METRICS_PARTITIONS) ? partitions.all()
                        : List.of());
    }

    @Override
    public void stop() {
        isStopped = true;
        partitions.all().forEach(partition -> partition.unload("the broker is shutting down"));
        context.states().stop();
    }
}
