package dev.seedlog.specs.group;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.cli.client.LoopEnd;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.ClusterClient;
import dev.seedlog.client.share.AcknowledgeType;
import dev.seedlog.client.share.AcquiredRecord;
import dev.seedlog.client.share.AssignedPartition;
import dev.seedlog.client.share.ShareConsumer;
import dev.seedlog.client.share.ShareListener;
import dev.seedlog.client.share.ShareRequest;
import dev.seedlog.client.share.ShareSettings;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.HistoryRecorder;
import dev.seedlog.histories.Invocation;
import dev.seedlog.histories.LaneGroup;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.ShareValue;
import dev.seedlog.real.RealNode;
import dev.seedlog.real.RealNodeOptions;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.RecordReader;
import dev.seedlog.wire.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Our share consumer of the topic "jobs" on real sockets. It records its requests in a history, whose keys are the
 * partition numbers. The history is its own lock.
 */
final class RecordedShareMember implements ShareListener, AutoCloseable {

    private final ShareSettings settings;
    private final HistoryRecorder history;
    private final LaneGroup lanes;
    private final Worker worker;
    private final Map<AssignedPartition, Invocation> acknowledging = new HashMap<>();
    private final List<ShareValue.Delivery> delivered = new ArrayList<>();
    private final CompletableFuture<ErrorCode> stopped = new CompletableFuture<>();
    private final RealNode node;
    private ShardEnv env;
    private ShareConsumer consumer;
    private Invocation fetching;

    /** The application. */
    interface Worker {

        void process(AcquiredRecord record, long value, ShardEnv env);
    }

    RecordedShareMember(String server, ShareSettings settings, HistoryRecorder history, Worker worker) {
        this.settings = settings;
        this.history = history;
        this.lanes = history.laneGroup();
        this.worker = worker;
        node = RealNode.start(RealNodeOptions.named("member"), (shard, control) -> start(server, shard, control),
                new LoopEnd(new CompletableFuture<>()));
    }

    private ShardProgram start(String server, ShardEnv shard, NodeControl control) {
        ClusterClient cluster = new ClusterClient(shard, List.of(HostPort.parse(server)), new ClientSettings("member",
                Nanos.ofSeconds(30), Nanos.ofMillis(20), Nanos.ofSeconds(1), Map.of()), channel -> {});
        env = shard;
        consumer = new ShareConsumer(shard, cluster, settings, new RecordReader(new Codecs(CodecInstances.pureJava())),
                this);
        return new ShardProgram() {
            @Override
            public void start() {
                consumer.subscribe(List.of("jobs"));
            }

            @Override
            public void onMail(int fromShard, ShardMessage message) {
                throw new AssertionError(message);
            }

            @Override
            public void endTurn() {
                cluster.endTurn();
            }

            @Override
            public void stop() {
                control.stopped();
            }
        };
    }

    /** Closes the consumer, and returns the reason why it has stopped. */
    ErrorCode leave() throws Exception {
        node.execute(() -> consumer.close());
        return stopped.get(60, TimeUnit.SECONDS);
    }

    /** Ends the member as a kill would. */
    @Override
    public void close() {
        node.close();
    }

    @Override
    public void onSent(ShareRequest request) {
        Extras extras = Extras.of(Extras.BROKER, request.brokerId()).with(Extras.SESSION, request.session());
        synchronized (history) {
            request.acknowledgements().forEach((partition, ranges) -> acknowledging.put(partition,
                    lanes.invoke(F.SHARE_ACK, new ShareValue.Acks(settings.groupId(), consumer.memberId(),
                            partition.name().partition(), acks(ranges)), extras)));
            fetching = request.fetched().isEmpty() ? null
                    : lanes.invoke(F.SHARE_FETCH, new OpValue.Membership(settings.groupId(), consumer.memberId(), -1,
                            request.fetched().stream().map(each -> (long) each.name().partition()).toList()),
                            settings.isRecordLimit() ? extras.with(Extras.MAX_RECORDS, request.maxRecords()) : extras);
        }
    }

    private static List<ShareValue.Ack> acks(List<ShareRequest.Range> ranges) {
        return ranges.stream().filter(range -> range.type() != AcknowledgeType.GAP)
                .flatMap(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                        .mapToObj(
                                offset -> new ShareValue.Ack(offset, ShareValue.AckType.valueOf(range.type().name()))))
                .toList();
    }

    @Override
    public void onAcknowledged(ShareRequest request, AssignedPartition partition, ErrorCode error) {
        Invocation sent = acknowledging.remove(partition);
        complete(sent, sent.invoked().value(), error);
    }

    @Override
    public void onRecord(AcquiredRecord acquired, RecordReader record) {
        long value = Long.parseLong(new String(record.value().toByteArray(), StandardCharsets.UTF_8));
        delivered.add(new ShareValue.Delivery(acquired.partition().name().partition(), acquired.offset(), value,
                acquired.deliveryCount()));
        worker.process(acquired, value, env);
    }

    @Override
    public void onCompleted(ShareRequest request, ErrorCode error) {
        if (fetching != null) {
            complete(fetching, new ShareValue.Deliveries(settings.groupId(), consumer.memberId(), delivered), error);
        }
        delivered.clear();
    }

    private void complete(Invocation invocation, OpValue result, ErrorCode error) {
        synchronized (history) {
            if (error == ErrorCode.NONE) {
                invocation.ok(result);
            } else if (ShareRequest.isRejection(error)) {
                invocation.fail(Extras.of(Extras.ERROR, error.name()));
            } else {
                invocation.info(Extras.of(Extras.ERROR, error.name()));
            }
        }
    }

    @Override
    public void onCorrupt(AssignedPartition partition, long offset, String what) {
        throw new AssertionError(what);
    }

    @Override
    public void onStopped(ErrorCode why) {
        stopped.complete(why);
    }
}
