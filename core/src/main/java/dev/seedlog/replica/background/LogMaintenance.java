package dev.seedlog.replica.background;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.ReplicaManager;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Periodically applies retention and expires idle producers, for a limited number of logs per event loop iteration. */
public final class LogMaintenance {

    private static final Logger LOG = LoggerFactory.getLogger(LogMaintenance.class);
    private static final int LOGS_PER_TURN = 100;
    /** As in Kafka, the first check does not wait for a long interval, which a restart would begin again. */
    private static final long INITIAL_DELAY_NANOS = Nanos.ofSeconds(30);

    private final ReplicaManager replicas;
    private final Sweep retention;
    private final Sweep producers;
    /** The replicas whose blocked retention has been logged. */
    private final Set<Replica> blocked = new LinkedHashSet<>();

    /**
     * Creates the timers without starting them.
     *
     * @param retentionIntervalMs {@code log.retention.check.interval.ms}
     * @param producersIntervalMs {@code producer.id.expiration.check.interval.ms}
     */
    public LogMaintenance(ReplicaManager replicas, long retentionIntervalMs, long producersIntervalMs, Timers timers) {
        this.replicas = replicas;
        this.retention = new Sweep("log retention", retentionIntervalMs, timers, this::applyRetention);
        this.producers = new Sweep("producer expiration", producersIntervalMs, timers,
                replica -> replica.requireLog().expireProducers());
    }

    /** Starts the timers. */
    public void start() {
        retention.start();
        producers.start();
    }

    /** Stops the timers. */
    public void stop() {
        retention.timer.stop();
        producers.timer.stop();
    }

    /**
     * Unlike in Kafka, only the leader applies the retention limits, and followers adopt its log start offset. A
     * follower with a wrong clock or setting would otherwise delete records while it is in the ISR.
     */
    private void applyRetention(Replica replica) {
        PartitionLog log = replica.requireLog();
        if (replica.leader() == null) {
            log.deleteBelowLogStart();
        } else if (log.applyRetention() > 0) {
            // Followers and consumers with a fetch session need the new log start offset.
            replicas.onStartMoved(log);
        }
        BlockedRetention.of(replica, replicas.clock().clusterMillis()).ifPresentOrElse(reason -> {
            if (blocked.add(replica)) {
                LOG.warn("Partition {}: {}", replica.name(), reason);
            }
        }, () -> blocked.remove(replica));
    }

    /** A task that visits all logs at an interval. */
    private final class Sweep {
        private final String name;
        private final long intervalNanos;
        private final Consumer<Replica> task;
        private final Timer timer;
        private final ArrayDeque<Replica> left = new ArrayDeque<>();

        Sweep(String name, long intervalMs, Timers timers, Consumer<Replica> task) {
            this.name = name;
            this.intervalNanos = Nanos.ofMillis(intervalMs);
            this.task = task;
            this.timer = timers.create(name, this::advance);
        }

        void start() {
            timer.startIn(Math.min(intervalNanos, INITIAL_DELAY_NANOS));
        }

        private void schedule() {
            timer.startIn(left.isEmpty() ? intervalNanos : 0);
        }

        private void advance() {
            if (left.isEmpty()) {
                left.addAll(replicas.all());
                blocked.removeIf(replica -> replicas.find(replica.topicId(), replica.partition()) != replica);
            }
            for (int i = 0; i < LOGS_PER_TURN && !left.isEmpty(); i++) {
                visit(left.poll());
            }
            schedule();
        }

        private void visit(Replica replica) {
            PartitionLog log = replica.log();
            if (log == null || log.isClosed() || !log.isAppendable()) {
                return;
            }
            try {
                task.accept(replica);
            } catch (LogDirectoryOffline e) {
                LOG.debug("Partition {}: {} failed: {}", replica, name, e.getMessage());
            }
        }
    }
}
