package dev.seedlog.quorum.raft;

import dev.seedlog.metric.CommitTimes;
import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;
import dev.seedlog.metric.RecentValues;
import dev.seedlog.raft.RaftRole;
import java.util.function.LongSupplier;

/** Measures elections, appends and commits of the metadata log ({@code kafka.server:type=raft-metrics}). */
final class RaftMetrics {

    private static final double NANOS_PER_MS = 1e6;
    private static final long NO_ELECTION = Long.MIN_VALUE;

    private final LongSupplier nanoTime;
    private final Meter appended;
    private final Meter fetched;
    private final RecentValues commitsMs;
    private final RecentValues electionsMs;
    private final CommitTimes uncommitted;
    private long electionStartNanos = NO_ELECTION;

    RaftMetrics(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.appended = new Meter("records", nanoTime);
        this.fetched = new Meter("records", nanoTime);
        this.commitsMs = new RecentValues(nanoTime);
        this.electionsMs = new RecentValues(nanoTime);
        // As in Kafka, a batch's commit latency is divided by its record count.
        this.uncommitted = new CommitTimes(nanoTime, (records, nanos) -> commitsMs.add(nanos / NANOS_PER_MS / records));
    }

    /** This replica has appended a batch as the leader. */
    void appended(long lastOffset, int records) {
        appended.mark(records);
        uncommitted.appended(lastOffset + 1, records);
    }

    /** This replica has appended records fetched from the leader. */
    void fetched(long records) {
        fetched.mark(records);
    }

    /** The high watermark has advanced. */
    void committed(long highWatermark) {
        uncommitted.committed(highWatermark);
    }

    /** Records a role change. Election latency runs from this replica's candidacy until any node becomes leader. */
    void role(RaftRole role) {
        if (role != RaftRole.LEADER) {
            uncommitted.clear();
        }
        if (role == RaftRole.PROSPECTIVE || role == RaftRole.CANDIDATE) {
            electionStartNanos = nanoTime.getAsLong();
        } else if ((role == RaftRole.LEADER || role == RaftRole.FOLLOWER) && electionStartNanos != NO_ELECTION) {
            electionsMs.add((nanoTime.getAsLong() - electionStartNanos) / NANOS_PER_MS);
            electionStartNanos = NO_ELECTION;
        }
    }

    void report(MetricReport report) {
        MetricName bean = MetricName.attribute("kafka.server", "raft-metrics", "");
        report.gauge(bean.named("append-records-rate"), appended.perSecond(), MetricValue.Merge.SUM);
        report.gauge(bean.named("fetch-records-rate"), fetched.perSecond(), MetricValue.Merge.SUM);
        commitsMs.report(report, bean, "commit-latency");
        electionsMs.report(report, bean, "election-latency");
    }
}
