package dev.seedlog.node.reclaim;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.HeapReservation;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.forwarding.BrokerRequests;
import dev.seedlog.log.compaction.MissingKeys;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.log.directory.QuarantineReason;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.PartitionMetadata;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.record.Codecs;
import dev.seedlog.replica.storage.LogDirectories;
import dev.seedlog.replica.storage.TopicConfigs;
import dev.seedlog.replica.throttle.ByteBudget;
import dev.seedlog.wire.extension.BrokerStatusField;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the quarantined logs of reassigned replicas, once the current replicas are known to have their records.
 *
 * <p>A broker that was down during a reassignment cannot tell from the metadata what else it has missed. An unclean
 * election, a quorum recovery or discarded corrupt records may have left the broker with the only copy of some records.
 * The broker therefore quarantines the log, and this class compares the log's batches with the leader's batches. For
 * example, if the log has offsets 0 to 9 and an unclean election has replaced offsets 5 to 9, the comparison fails at
 * offset 5. The log then stays, and {@code seedlog status} shows the reason.
 *
 * <p>Invariants: a log is deleted only in the step that completes its {@link LogVerification}, and no result is stored
 * on disk. Every local record counts as committed, because the checkpointed high watermark may be too low. Only the
 * first shard is told about logs, and it verifies one log at a time.
 */
public final class LogReclaimer {
    private static final Logger LOG = LoggerFactory.getLogger(LogReclaimer.class);
    private static final int MAX_REPORTED_LOGS = 100;
    private static final long MIN_PAUSE_NANOS = Nanos.ofSeconds(10);
    private static final long MAX_PAUSE_NANOS = Nanos.ofSeconds(24 * 60 * 60);
    /** After a failed attempt, no log is compared for this multiple of the attempt's duration. */
    private static final int PAUSE_FACTOR = 10;

    private final ShardEnv env;
    private final MetadataView metadata;
    private final TopicConfigs configs;
    private final LogDirectories directories;
    private final BrokerRequests brokers;
    private final Codecs codecs;
    private final long sliceWork;
    private final ByteBudget throttle;
    private final Timer timer;
    /** The quarantined logs of reassigned replicas, by path. */
    private final Map<String, Candidate> candidates = new TreeMap<>();
    /** The logs that the current round has yet to finish. */
    private final ArrayDeque<Candidate> due = new ArrayDeque<>();
    /** The running attempt for the first due log. */
    private @Nullable LogVerification verification;
    private long startedNanos;
    /** The earliest start of the next attempt for any log. */
    private long pausedUntilNanos;
    /** The key map of the current attempt. */
    private @Nullable MissingKeys keys;
    private boolean stopped;

    private static final class Candidate {
        private final LogStore directory;
        private final String path;
        private final int partition;
        private final long sizeBytes;
        private String reason = "the comparison with the leader has not finished";
        private long failedNanos;
        /** The time from the last failed attempt to the next attempt; 0 if no attempt has failed. */
        private long pauseNanos;

        Candidate(LogStore directory, String path, int partition, long sizeBytes) {
            this.directory = directory;
            this.path = path;
            this.partition = partition;
            this.sizeBytes = sizeBytes;
        }
    }

    /** @param sliceWork the amount of record processing allowed per event loop iteration */
    public LogReclaimer(ShardEnv env, MetadataView metadata, TopicConfigs configs, LogDirectories directories,
            BrokerRequests brokers, Codecs codecs, long sliceWork) {
        this.env = env;
        this.metadata = metadata;
        this.configs = configs;
        this.directories = directories;
        this.brokers = brokers;
        this.codecs = codecs;
        this.sliceWork = sliceWork;
        this.throttle = new ByteBudget(env.clock(), 1, 1);
        this.pausedUntilNanos = env.clock().nanoTime();
        this.timer = env.timers().create("log reclaimer", this::advance);
    }

    /** Applies the balancer's throttle, which limits the sum of local reads and fetches. */
    public void configure(Config config) {
        throttle.limit(config.getLong(BrokerConfigKeys.SEEDLOG_BALANCER_THROTTLE_BYTES_PER_SECOND));
    }

    /** Takes the sizes of all quarantined directories by path, and starts a round unless a round is running. */
    public void onMeasured(Map<String, Long> sizes) {
        candidates.keySet().retainAll(sizes.keySet());
        sizes.forEach(this::consider);
        if (due.isEmpty()) {
            long nowNanos = env.clock().nanoTime();
            candidates.values().stream()
                    .filter(each -> each.pauseNanos == 0 || nowNanos - each.failedNanos >= each.pauseNanos)
                    .forEach(due::add);
            resumeIn(0);
        }
    }

    private void consider(String path, long sizeBytes) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        TopicPartition partition = LogFileNames.partitionOf(LogFileNames.formerName(name));
        if (partition != null && (name.startsWith(QuarantineReason.NO_REPLICA.namePrefix(partition))
                || name.startsWith(QuarantineReason.SUPERSEDED.namePrefix(partition)))) {
            directories.all().stream().filter(each -> path.equals(each.path() + "/" + name)).forEach(
                    each -> candidates.putIfAbsent(path, new Candidate(each, path, partition.partition(), sizeBytes)));
        }
    }

    /** The largest logs that have not been deleted, with the reasons. */
    public List<BrokerStatusField.QuarantinedLogEntry> keptLogs() {
        return candidates.values().stream().sorted(Comparator.comparingLong(each -> -each.sizeBytes))
                .limit(MAX_REPORTED_LOGS)
                .map(each -> new BrokerStatusField.QuarantinedLogEntry(each.path, each.sizeBytes, each.reason))
                .toList();
    }

    /** Stops permanently. */
    public void stop() {
        stopped = true;
        timer.stop();
        endAttempt();
    }

    private void endAttempt() {
        if (verification != null) {
            verification.close();
            verification = null;
        }
        if (keys != null) {
            keys.release();
            keys = null;
        }
    }

    private void resumeIn(long delayNanos) {
        if (!stopped && !due.isEmpty()) {
            timer.startIn(Math.max(delayNanos, pausedUntilNanos - env.clock().nanoTime()));
        }
    }

    private void advance() {
        Candidate log = due.element();
        try {
            log.directory.health().check();
            if (verification == null) {
                startedNanos = env.clock().nanoTime();
                verification = begin(log);
            }
            CurrentReplicas replicas = verification.replicas();
            replicas.requireHealthy(metadata.image());
            if (!verification.settings().equals(CleanupSettings.of(configs.log(replicas.name().topic())))) {
                throw new UnverifiedLogException("the retention or compaction settings changed during the comparison");
            }
            if (!verification.advance(sliceWork)) {
                return;
            }
            env.probes().report(LOG, new NodeEvent.ReclaimsLog(log.path, replicas.topicId(), replicas.name(),
                    replicas.partition().leader(), log.sizeBytes));
            log.directory.deleter().deleteQuarantined(log.path, replicas.name());
            candidates.remove(log.path);
        } catch (UnverifiedLogException | DiskException | BadBatchException | LogDirectoryOffline e) {
            keep(log, String.valueOf(e.getMessage()));
        }
        endAttempt();
        due.remove();
        resumeIn(0);
    }

    private LogVerification begin(Candidate log) {
        Disk disk = log.directory.disk();
        TopicImage topic = metadata.image().topics().topic(PartitionMetadata.read(disk, env.probes(), log.path));
        PartitionImage partition = topic == null ? null : topic.partition(log.partition);
        if (topic == null || partition == null) {
            throw new UnverifiedLogException("the cluster metadata has no such partition with the log's topic id");
        }
        var replicas =
                new CurrentReplicas(brokers, new TopicPartition(topic.name(), log.partition), topic.id(), partition);
        replicas.requireHealthy(metadata.image());
        keys = new MissingKeys(codecs, env.random(), log.sizeBytes);
        return new LogVerification(replicas,
                new QuarantinedLogReader(disk, log.path, new HeapReservation(env.shards())),
                new LogComparison(configs.log(topic.name()), env.clock().expiryMillis(), keys), throttle,
                new HeapReservation(env.shards()), this::resumeIn);
    }

    /** Backs off if the attempt had started to read. The checks before that are cheap enough for every round. */
    private void keep(Candidate log, String reason) {
        if (verification != null) {
            if (log.pauseNanos == 0) {
                LOG.warn("Keeping the quarantined log {}: {}. See 'seedlog status'", log.path, reason);
            }
            log.failedNanos = env.clock().nanoTime();
            log.pauseNanos = Math.min(MAX_PAUSE_NANOS, MIN_PAUSE_NANOS + 2 * log.pauseNanos);
            pausedUntilNanos = log.failedNanos + PAUSE_FACTOR * (log.failedNanos - startedNanos);
        }
        log.reason = reason;
    }
}
