package dev.seedlog.sim.workload.history;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.Invocation;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.ShareValue;
import dev.seedlog.sim.workload.plan.QueuePlan;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Records each share partition's settings in the history, along with the periods in which its state may be reloaded.
 */
public final class ShareHistory {

    private final Recorder recorder;
    private final Map<String, Map<String, String>> configs = new TreeMap<>();
    /** The partitions that each group has used, by their numbers. */
    private final Map<String, SortedMap<Integer, Partition>> used = new TreeMap<>();
    private final SortedMap<Integer, Partition> partitions = new TreeMap<>();
    private final Map<Integer, Invocation> reloads = new TreeMap<>();
    /** The value of {@link #loadCount} after the latest load of each partition. */
    private final Map<TopicPartition, Long> lastLoads = new HashMap<>();
    private long loadCount;
    private @Nullable Predicate<Partition> mayBeStale;

    /** Identifies a partition by topic id as well as by name. */
    public record Partition(Uuid topicId, TopicPartition name) {
    }

    ShareHistory(Recorder recorder) {
        this.recorder = recorder;
    }

    /** Declares the settings of a group, before its first use. */
    public void configure(QueuePlan queue) {
        configs.put(queue.groupId(), queue.configs());
    }

    /**
     * Sets the test of whether a former leader or share coordinator of a partition may still respond. Its owner calls
     * {@link #refresh} and {@link #loaded}. Without it, any fault may cause reloads.
     */
    public void watchReloads(Predicate<Partition> test) {
        mayBeStale = test;
    }

    /** Returns the number of a partition, and records its profile at the first use by a group. */
    public int key(String groupId, TopicPartition name, Uuid topicId) {
        int key = recorder.key(name, topicId);
        Partition partition = new Partition(topicId, name);
        if (used.computeIfAbsent(groupId, unseen -> new TreeMap<>()).putIfAbsent(key, partition) == null) {
            partitions.put(key, partition);
            recorder.history().nemesis(F.SHARE_PROFILE, profile(groupId, key));
            refresh();
        }
        return key;
    }

    /** The settings of a group. */
    public ShareValue.Profile profile(String groupId, int key) {
        ShareValue.Profile usual = ShareValue.Profile.defaults(groupId, key);
        Map<String, String> own = configs.getOrDefault(groupId, Map.of());
        return new ShareValue.Profile(groupId, key, "earliest".equals(own.get(QueuePlan.OFFSET_RESET)) ? 0 : -1,
                Integer.parseInt(own.getOrDefault(QueuePlan.LOCK_DURATION_MS, String.valueOf(usual.lockMs()))),
                Integer.parseInt(own.getOrDefault(QueuePlan.DELIVERY_LIMIT, String.valueOf(usual.deliveryLimit()))),
                "read_committed".equals(own.get(QueuePlan.ISOLATION_LEVEL)), mayBeStale != null);
    }

    /** The delivery limit in a group's configuration; empty if the workload does not set it. */
    public Optional<Integer> configuredDeliveryLimit(String groupId) {
        return Optional.ofNullable(configs.getOrDefault(groupId, Map.of()).get(QueuePlan.DELIVERY_LIMIT))
                .map(Integer::valueOf);
    }

    /** Whether a group has a dead-letter topic. */
    public boolean hasDeadLetters(String groupId) {
        return configs.getOrDefault(groupId, Map.of()).containsKey(QueuePlan.DEAD_LETTER_TOPIC);
    }

    /** The partitions that a group has used, by their numbers. */
    public SortedMap<Integer, Partition> partitionsOf(String groupId) {
        return new TreeMap<>(used.getOrDefault(groupId, new TreeMap<>()));
    }

    /** Records that a leader has loaded a partition for some group. */
    public void loaded(TopicPartition name) {
        lastLoads.put(name, ++loadCount);
        partitions.forEach((key, partition) -> {
            if (partition.name.equals(name)) {
                beginReload(key);
            }
        });
        refresh();
    }

    /** The number of share partition loads so far. */
    public long loadCount() {
        return loadCount;
    }

    /** Whether a partition may have been loaded after an earlier {@link #loadCount}. Real clusters hide their loads. */
    public boolean mayBeLoadedSince(TopicPartition name, long earlierLoadCount) {
        return mayBeStale == null || lastLoads.getOrDefault(name, 0L) > earlierLoadCount;
    }

    /** Opens and closes periods in which brokers disagree about a leader. Closing late only weakens the checks. */
    public void refresh() {
        partitions.forEach((key, partition) -> {
            if (mayBeStale != null && mayBeStale.test(partition)) {
                beginReload(key);
            } else if (reloads.containsKey(key)) {
                Invocation reload = reloads.remove(key);
                reload.ok(reload.invoked().value());
            }
        });
    }

    private void beginReload(int key) {
        reloads.computeIfAbsent(key,
                none -> recorder.admins().invoke(F.SHARE_RELOAD, new OpValue.Bounds(key, -1, -1), Extras.NONE));
    }
}
