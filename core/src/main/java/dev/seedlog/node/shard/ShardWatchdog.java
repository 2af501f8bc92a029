package dev.seedlog.node.shard;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Shards;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects stalled shards from the control loop, by sampling what each shard is doing twice per second.
 *
 * <p>A shard is stalled if one file operation has taken 1.5 seconds, or if one event loop iteration has lasted
 * for the session timeout for any reason. An overloaded shard is not stalled, because it keeps completing iterations.
 * Durations are counted in samples rather than read from the clock, so a pause of the entire process, such as a garbage
 * collection, is not mistaken for a stall either.
 */
public final class ShardWatchdog {
    public static final int INTERVAL_MS = 500;

    private static final Logger LOG = LoggerFactory.getLogger(ShardWatchdog.class);
    private static final int FILE_TIMEOUT_MS = 1_500;

    private final ShardEnv env;
    private final long iterationTimeoutMs;
    private final Runnable onStall;
    private final List<Observation> observations;
    private final Timer timer;

    /**
     * Starts sampling.
     *
     * @param onStall called after each sample during a stall, and once when the stall has ended
     */
    public ShardWatchdog(ShardEnv env, long sessionTimeoutMs, Runnable onStall) {
        this.env = env;
        this.iterationTimeoutMs = Math.max(sessionTimeoutMs, FILE_TIMEOUT_MS);
        this.onStall = onStall;
        this.observations = IntStream.range(0, env.shards().count()).mapToObj(Observation::new).toList();
        this.timer = env.timers().create("shard watchdog", this::sample);
        timer.startIn(Nanos.ofMillis(INTERVAL_MS));
    }

    private void sample() {
        timer.startIn(Nanos.ofMillis(INTERVAL_MS));
        boolean wasStalled = stalledMs() > 0;
        observations.forEach(Observation::sample);
        if (wasStalled || stalledMs() > 0) {
            onStall.run();
        }
    }

    /** The duration of the longest current stall, or 0 if no shard is stalled. */
    public long stalledMs() {
        long longestMs = 0;
        for (Observation each : observations) {
            longestMs = Math.max(longestMs, each.isStalled ? each.iterationMs : 0);
        }
        return longestMs;
    }

    public List<Integer> healthyShards() {
        return observations.stream().filter(each -> !each.isStalled).map(each -> each.shard).toList();
    }

    public void report(MetricReport report) {
        report.gauge(MetricName.of("kafka.server", "KafkaServer", "StalledShardCount"),
                observations.size() - healthyShards().size());
    }

    /** What the samples have shown about one shard's current event loop iteration. */
    private final class Observation {
        private final int shard;
        private Shards.@Nullable Activity last;
        private long iterationMs;
        private long fileMs;
        private boolean isStalled;

        private Observation(int shard) {
            this.shard = shard;
        }

        private void sample() {
            Shards.Activity now = env.shards().activityOf(shard);
            if (now == null || last == null || now.iteration() != last.iteration()) {
                if (isStalled) {
                    env.probes().report(LOG, new NodeEvent.ShardResumed(shard, iterationMs));
                }
                isStalled = false;
                iterationMs = 0;
                fileMs = 0;
            } else {
                iterationMs += INTERVAL_MS;
                fileMs = now.file() != null && now.equals(last) ? fileMs + INTERVAL_MS : 0;
                if (!isStalled && (fileMs >= FILE_TIMEOUT_MS || iterationMs >= iterationTimeoutMs)) {
                    isStalled = true;
                    env.probes().report(LOG,
                            new NodeEvent.ShardStalled(shard, iterationMs, Objects.toString(now.file(), "")));
                }
            }
            last = now;
        }
    }
}
