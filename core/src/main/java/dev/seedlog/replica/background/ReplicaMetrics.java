package dev.seedlog.replica.background;

import static java.util.Objects.requireNonNull;

import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.tier.TieredLog;
import dev.seedlog.metric.MetricColumns;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricTable;
import dev.seedlog.metric.MetricValue;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.ReplicaManager;
import dev.seedlog.replica.ReplicaState;
import dev.seedlog.replica.leader.IsrStatus;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Metrics for a shard's replicas: per partition ({@code kafka.cluster:type=Partition}), per log
 * ({@code kafka.log:type=Log}), and in aggregate ({@code kafka.server:type=ReplicaManager}).
 */
public final class ReplicaMetrics {

    private static final List<String> PARTITION = List.of("topic", "partition");
    private static final MetricColumns PARTITIONS = new MetricColumns("kafka.cluster", "Partition",
            List.of("AtMinIsr", "InSyncReplicasCount", "LastStableOffsetLag", "ReplicasCount", "UnderMinIsr",
                    "UnderReplicated"),
            PARTITION);
    private static final MetricColumns LOGS = new MetricColumns("kafka.log", "Log",
            List.of("LogEndOffset", "LogStartOffset", "NumLogSegments", "RetentionSizeInPercent", "Size"), PARTITION);
    private static final int PERCENT = 100;
    /** How long a transaction may exceed the maximum transaction timeout before it counts as late. */
    private static final long TRANSACTION_GRACE_MS = 300_000;

    private final ReplicaManager replicas;
    private final boolean eachPartition;
    private final long lateAfterMs;

    /**
     * Creates the metrics for a shard's replicas.
     *
     * @param eachPartition {@code seedlog.metrics.partitions}
     * @param longestTransactionMs {@code transaction.max.timeout.ms}
     */
    public ReplicaMetrics(ReplicaManager replicas, boolean eachPartition, long longestTransactionMs) {
        this.replicas = replicas;
        this.lateAfterMs = longestTransactionMs + TRANSACTION_GRACE_MS;
        this.eachPartition = eachPartition;
    }

    /** Reports the current state. */
    public void report(MetricReport report) {
        replicas.report(report, eachPartition);
        MetricTable partitions = eachPartition ? report.table(PARTITIONS) : null;
        MetricTable logs = eachPartition ? report.table(LOGS) : null;
        Totals totals = new Totals(replicas.clock().clusterMillis() - lateAfterMs);
        int[] states = new int[ReplicaState.values().length];
        for (Replica replica : replicas.all()) {
            states[replicas.stateOf(replica).ordinal()]++;
            IsrStatus isr = replica.leader() == null ? null : replica.leader().isrStatus();
            totals.add(replica, isr);
            if (eachPartition) {
                String[] tags = {replica.topic(), String.valueOf(replica.partition())};
                addPartition(requireNonNull(partitions), tags, replica, isr);
                if (replica.log() != null) {
                    addLog(requireNonNull(logs), tags, replica.log());
                }
            }
        }
        totals.report(report);
        report.gauge(Totals.name("IgnoredClockJumpMs"),
                replicas.clock().ignoredJumpMs(), MetricValue.Merge.MAX);
        for (ReplicaState state : ReplicaState.values()) {
            report.gauge(Totals.name("ReplicaCount").with("state", state.label()), states[state.ordinal()]);
        }
    }

    /** Adds a partition's gauges. As in Kafka, followers report zeros. */
    private static void addPartition(MetricTable partitions, String[] tags, Replica replica, @Nullable IsrStatus isr) {
        if (isr == null) {
            partitions.add(tags, 0, 0, 0, 0, 0, 0);
        } else {
            PartitionLog log = replica.requireLog();
            partitions.add(tags, count(isr.isAtMinIsr()), isr.members(), log.highWatermark() - log.lastStableOffset(),
                    isr.replicas(), count(isr.isUnderMinIsr()), count(isr.isUnderReplicated()));
        }
    }

    private static void addLog(MetricTable logs, String[] tags, PartitionLog log) {
        long limit = log.config().retentionBytes();
        logs.add(tags, log.logEndOffset(), TieredLog.of(log).startOffset(), log.segmentCount(),
                limit <= 0 ? 0 : PERCENT * log.sizeBytes() / limit, log.sizeBytes());
    }

    private static int count(boolean counts) {
        return counts ? 1 : 0;
    }

    /** Sums over all replicas. */
    private static final class Totals {
        private int leaders;
        private int partitions;
        private int offline;
        private int underReplicated;
        private int underMinIsr;
        private int atMinIsr;
        private int reassigned;
        private long producerIds;
        private long quarantinedRecords;
        private int lateTransactions;
        private final long lateBeforeMs;

        private Totals(long lateBeforeMs) {
            this.lateBeforeMs = lateBeforeMs;
        }

        private void add(Replica replica, @Nullable IsrStatus isr) {
            partitions++;
            offline += count(replica.unavailable() == ErrorCode.KAFKA_STORAGE_ERROR);
            if (replica.log() != null) {
                producerIds += replica.log().producers().size();
                quarantinedRecords += replica.log().quarantinedCommittedRecords();
            }
            if (isr != null) {
                leaders++;
                lateTransactions += count(replica.requireLog().producers().oldestTransactionMs() < lateBeforeMs);
                underReplicated += count(isr.isUnderReplicated());
                underMinIsr += count(isr.isUnderMinIsr());
                atMinIsr += count(isr.isAtMinIsr());
                reassigned += count(isr.isReassigned());
            }
        }

        private void report(MetricReport report) {
            report.gauge(name("LeaderCount"), leaders);
            report.gauge(name("PartitionCount"), partitions);
            report.gauge(name("OfflineReplicaCount"), offline);
            report.gauge(name("UnderReplicatedPartitions"), underReplicated);
            report.gauge(name("UnderMinIsrPartitionCount"), underMinIsr);
            report.gauge(name("AtMinIsrPartitionCount"), atMinIsr);
            report.gauge(name("ReassigningPartitions"), reassigned);
            report.gauge(name("ProducerIdCount"), producerIds);
            report.gauge(name("PartitionsWithLateTransactionsCount"), lateTransactions);
            report.gauge(name("QuarantinedCommittedRecords"), quarantinedRecords);
        }

        private static MetricName name(String metric) {
            return MetricName.of("kafka.server", "ReplicaManager", metric);
        }
    }
}
