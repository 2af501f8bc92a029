package dev.seedlog.replica.report;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.epoch.EpochEntry;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metadata.storage.ReplicaLogEnd;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AssignReplicasToDirsResponse;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reports each replica's log end to the controller while its partition waits for unclean recovery, in which the
 * controller compares the replicas' logs to choose a leader. The reports are repeated every second, because the
 * controller keeps them only in memory.
 */
public final class LogEndReports extends ReplicaReports<LogEndReports.Report, AssignReplicasToDirsResponse> {

    private static final long INTERVAL_NANOS = Nanos.ofSeconds(1);

    private final Sender sender;
    private final Map<TopicPartitionId, Report> repeated = new LinkedHashMap<>();
    private final Timer timer;

    /** A log end, and the directory that the metadata should have for the replica. */
    record Report(Uuid directory, ReplicaLogEnd logEnd) {
    }

    /** Sends reports to the controller. */
    @FunctionalInterface
    interface Sender {
        void send(Map<TopicPartitionId, Report> reports, Reply<AssignReplicasToDirsResponse> reply);
    }

    LogEndReports(Timers timers, Sender sender) {
        super(timers, "log end report", INTERVAL_NANOS);
        this.sender = sender;
        this.timer = timers.create("log end report", this::repeatAll);
    }

    /**
     * Describes the end of a broker's log as of the partition's leader epoch.
     *
     * <p>A replica that has lost records claims no high watermark. Its log may have been restored from a backup, while
     * the checkpointed high watermark belongs to the replaced log, which had other records at those offsets.
     */
    public static ReplicaLogEnd endOf(PartitionLog log, PartitionImage partition, int brokerId) {
        long highWatermark = partition.isIncomplete(brokerId) ? 0 : log.highWatermark();
        int firstUncommittedEpoch = log.leaderEpochs().epochOf(highWatermark);
        SortedMap<Integer, Long> uncommitted = new TreeMap<>();
        for (EpochEntry entry : log.leaderEpochs().entries()) {
            if (entry.epoch() >= firstUncommittedEpoch
                    && Math.max(entry.startOffset(), highWatermark) < log.logEndOffset()) {
                uncommitted.put(entry.epoch(), entry.startOffset());
            }
        }
        long endOffset = log.logEndOffset();
        int lastEpoch = log.leaderEpochs().epochOf(endOffset - 1);
        return new ReplicaLogEnd(partition.leaderEpoch(), lastEpoch, endOffset, highWatermark, uncommitted);
    }

    void repeat(TopicPartitionId partition, Report report) {
        repeated.put(partition, report);
        report(partition, report);
        if (!timer.armed()) {
            timer.startIn(INTERVAL_NANOS);
        }
    }

    void remove(TopicPartitionId partition) {
        repeated.remove(partition);
    }

    private void repeatAll() {
        repeated.forEach(this::report);
        if (!repeated.isEmpty()) {
            timer.startIn(INTERVAL_NANOS);
        }
    }

    @Override
    public void stop() {
        super.stop();
        timer.stop();
    }

    @Override
    void send(Map<TopicPartitionId, Report> reports, Reply<AssignReplicasToDirsResponse> reply) {
        sender.send(reports, reply);
    }

    @Override
    ErrorCode errorOf(AssignReplicasToDirsResponse response) {
        return ErrorCode.NONE;
    }

    @Override
    void take(Map<TopicPartitionId, Report> reported, AssignReplicasToDirsResponse response) {
        // The result arrives through a metadata update.
    }
}
