package dev.seedlog.sim.workload.txn;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.workload.client.ActingShard;
import dev.seedlog.sim.workload.client.Expected;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.DescribeProducersRequest;
import dev.seedlog.wire.message.DescribeProducersResponse;
import dev.seedlog.wire.message.DescribeProducersResponse.ProducerState;
import dev.seedlog.wire.message.WriteTxnMarkersRequest;
import dev.seedlog.wire.message.WriteTxnMarkersRequest.WritableTxnMarker;
import dev.seedlog.wire.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import dev.seedlog.wire.message.WriteTxnMarkersResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An operator who aborts hanging transactions, as {@code kafka-transactions.sh abort} does (KIP-664). A transaction
 * hangs if its marker or its coordinator's record is lost, so this client acts only after a run has exceeded the fault
 * budget. It starts when the faults end.
 */
public record HangingTransactionProgram(Workload workload, ClientSettings settings) implements NodeProgram {

    public static final String NAME = "transaction-operator";

    private static final long POLL_NANOS = Nanos.ofSeconds(2);
    /** After the faults have ended, no producer keeps a transaction open for this long. */
    private static final long HANGING_NANOS = Nanos.ofSeconds(10);

    private record OpenTransaction(TopicPartition partition, long producerId, long firstOffset) {
    }

    @Override
    public ShardProgram createShard(ShardEnv env, NodeControl control) {
        return new Shard(workload, settings, env, control);
    }

    /** The client's logic, which runs on a single event loop. */
    private static final class Shard extends ActingShard<String> {
        private final Map<OpenTransaction, Long> firstSeenNanos = new HashMap<>();
        private long nextPollNanos;

        private Shard(Workload workload, ClientSettings settings, ShardEnv env, NodeControl control) {
            super(workload, settings, env, control, NAME, List.of("wait"), POLL_NANOS);
        }

        @Override
        protected void prepare() {
            // There is nothing to prepare.
        }

        @Override
        protected void act(String action) {
            // Faults may still delay a transaction that does not hang.
        }

        @Override
        protected void finish() {
            if (!recorder().isBeyondBudget() || admin().pending() > 0 || recorder().nowNanos() < nextPollNanos) {
                return;
            }
            nextPollNanos = recorder().nowNanos() + POLL_NANOS;
            for (TopicImage topic : workload().clusterWork().nodes().metadata().topics().byId().values()) {
                if (recorder().isTransactional(topic.name()) || topic.name().equals(InternalTopics.CONSUMER_OFFSETS)) {
                    topic.partitions().keySet().forEach(index -> describe(new TopicPartition(topic.name(), index)));
                }
            }
        }

        private void describe(TopicPartition partition) {
            DescribeProducersRequest request = DescribeProducersRequest.builder()
                    .topics(List.of(DescribeProducersRequest.TopicRequest.builder().name(partition.topic())
                            .partitionIndexes(IntList.of(partition.partition())).build()))
                    .build();
            AdminCall<List<ProducerState>> call = new SimpleCall<>(Api.DESCRIBE_PRODUCERS,
                    new AdminCall.LeaderOf(partition), version -> request, (body, version) -> {
                        var result = DescribeProducersResponse.read(body, version).topics().get(0).partitions().get(0);
                        return new AdminCall.Response<>(ErrorCode.forCode(result.errorCode()), result.errorMessage(),
                                result.activeProducers());
                    });
            admin().call(call, new Expected<>(recorder(), "describing the producers of " + partition,
                    Set.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION),
                    producers -> producers.forEach(producer -> abortIfHanging(partition, producer)),
                    (error, certain) -> {}));
        }

        private void abortIfHanging(TopicPartition partition, ProducerState producer) {
            if (producer.currentTxnStartOffset() < 0) {
                return;
            }
            long sinceNanos = firstSeenNanos.computeIfAbsent(
                    new OpenTransaction(partition, producer.producerId(), producer.currentTxnStartOffset()),
                    unseen -> recorder().nowNanos());
            if (recorder().nowNanos() - sinceNanos >= HANGING_NANOS) {
                abort(partition, producer);
            }
        }

        private void abort(TopicPartition partition, ProducerState producer) {
            WriteTxnMarkersRequest request = WriteTxnMarkersRequest.builder().markers(List.of(WritableTxnMarker
                    .builder().producerId(producer.producerId()).producerEpoch((short) producer.producerEpoch())
                    .coordinatorEpoch(Math.max(0, producer.coordinatorEpoch())).transactionResult(false)
                    .topics(List.of(WritableTxnMarkerTopic.builder().name(partition.topic())
                            .partitionIndexes(IntList.of(partition.partition())).build()))
                    .build())).build();
            AdminCall<Void> call = new SimpleCall<>(Api.WRITE_TXN_MARKERS, new AdminCall.LeaderOf(partition),
                    version -> request, (body, version) -> AdminCall.Response.failed(WriteTxnMarkersResponse
                            .read(body, version).markers().get(0).topics().get(0).partitions().get(0).errorCode(),
                            null));
            // The coordinator may have ended the transaction in the meantime, or the topic may have been deleted.
            admin().call(call, new Expected<>(recorder(), "aborting a transaction in " + partition,
                    Set.of(ErrorCode.INVALID_PRODUCER_EPOCH, ErrorCode.TRANSACTION_COORDINATOR_FENCED,
                            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION),
                    done -> recorder().reached(RunSituation.HANGING_TRANSACTION_ABORTED), (error, certain) -> {}));
        }
    }
}
