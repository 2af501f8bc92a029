package dev.seedlog.specs.group;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.cli.client.LoopEnd;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.ClusterClient;
import dev.seedlog.client.share.AcquiredRecord;
import dev.seedlog.client.share.AssignedPartition;
import dev.seedlog.client.share.ClientShareRequest;
import dev.seedlog.client.share.ShareConsumer;
import dev.seedlog.client.share.ShareConsumerSettings;
import dev.seedlog.client.share.ShareListener;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.histories.HistoryRecorder;
import dev.seedlog.real.RealNode;
import dev.seedlog.real.RealNodeOptions;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.workload.history.RecordBytes;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.queue.ShareRecorder;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Our share consumer of the topic "jobs" on real sockets. The history of its requests is its own lock.
 */
final class RecordedShareMember implements ShareListener, AutoCloseable {

    static final ClientSettings CLIENT =
            new ClientSettings("member", Nanos.ofSeconds(30), Nanos.ofMillis(20), Nanos.ofSeconds(1), Map.of());

    private final ShareConsumerSettings settings;
    private final HistoryRecorder history;
    private final ShareRecorder recording;
    private final Worker worker;
    private final CompletableFuture<ErrorCode> stopped = new CompletableFuture<>();
    private final RealNode node;
    private ShardEnv env;
    private ShareConsumer consumer;

    /** The application. */
    interface Worker {

        void process(AcquiredRecord record, long value, ShardEnv env);
    }

    RecordedShareMember(String server, ShareConsumerSettings settings, Recorder recorder, Worker worker) {
        this.settings = settings;
        this.history = recorder.history();
        this.recording = new ShareRecorder(recorder, settings);
        this.worker = worker;
        node = RealNode.start(RealNodeOptions.named("member"), (shard, control) -> start(server, shard, control),
                new LoopEnd(new CompletableFuture<>()));
    }

    private ShardProgram start(String server, ShardEnv shard, NodeControl control) {
        ClusterClient cluster = new ClusterClient(shard, List.of(HostPort.parse(server)), CLIENT, channel -> {});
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
    public void onSent(ClientShareRequest request) {
        record(() -> recording.sent(consumer.memberId(), request));
    }

    @Override
    public void onAcknowledged(ClientShareRequest request, AssignedPartition partition, ErrorCode error) {
        record(() -> recording.acknowledged(request, partition, error));
    }

    @Override
    public void onRecord(AcquiredRecord acquired, RecordReader record) {
        record(() -> recording.received(acquired.partition(), acquired.deliveryCount(), record));
        worker.process(acquired, RecordBytes.decode(record), env);
    }

    @Override
    public void onCompleted(ClientShareRequest request, ErrorCode error) {
        record(() -> recording.completed(request, error));
    }

    private void record(Runnable entry) {
        synchronized (history) {
            entry.run();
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
