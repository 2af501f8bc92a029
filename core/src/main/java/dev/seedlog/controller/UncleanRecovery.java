package dev.seedlog.controller;

import dev.seedlog.base.Nanos;
import dev.seedlog.controller.BrokerSession.ReportedLogEnd;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicPartitionId;

/**
 * Chooses the leader of a partition whose replicas with every acknowledged record have all lost some (KIP-966). The
 * replicas report their log ends, and the most recent log wins. On a tie, a replica that lost nothing wins, because the
 * other one may have a gap.
 *
 * <p>The controller waits for all registered brokers with a replica, or with unclean leader elections for the active
 * ones. After a timeout it stops waiting, unless the winner is incomplete.
 */
final class UncleanRecovery {

    /** The default of {@code unclean.recovery.timeout.ms} in KIP-966. */
    private static final long TIMEOUT_NANOS = Nanos.ofSeconds(300);

    private final ClusterImage cluster;
    private final BrokerSessions sessions;

    UncleanRecovery(ClusterImage cluster, BrokerSessions sessions) {
        this.cluster = cluster;
        this.sessions = sessions;
    }

    /** Returns the broker that must lead, or {@link PartitionImage#NO_LEADER} if the partition has to wait. */
    int chooseLeader(TopicPartitionId id, PartitionImage partition, boolean uncleanElectionEnabled, long nowNanos) {
        int best = PartitionImage.NO_LEADER;
        ReportedLogEnd bestReport = null;
        boolean allReported = true;
        for (int broker : partition.replicas()) {
            if (cluster.broker(broker) == null || uncleanElectionEnabled && !cluster.isActive(broker)) {
                continue;
            }
            ReportedLogEnd report = sessions.of(broker, nowNanos).logEndOf(id, partition.leaderEpoch());
            if (report == null) {
                allReported = false;
            } else if (bestReport == null || report.logEnd().isAfter(bestReport.logEnd())
                    || !bestReport.logEnd().isAfter(report.logEnd()) && partition.isIncomplete(best)
                            && !partition.isIncomplete(broker)) {
                best = broker;
                bestReport = report;
            }
        }
        boolean isDecided = bestReport != null && (allReported || nowNanos - bestReport.sinceNanos() >= TIMEOUT_NANOS
                && !partition.isIncomplete(best));
        return isDecided ? best : PartitionImage.NO_LEADER;
    }
}
