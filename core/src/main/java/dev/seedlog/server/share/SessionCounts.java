package dev.seedlog.server.share;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One shard's view of each user's share session count. The counts of other shards can be slightly out of date. */
final class SessionCounts {

    private final int shardCount;
    /** The counts of each user with at least one session, indexed by shard. */
    private final Map<String, int[]> byUser = new LinkedHashMap<>();

    SessionCounts(int shardCount) {
        this.shardCount = shardCount;
    }

    void set(String user, int shard, int count) {
        byUser.computeIfAbsent(user, absent -> new int[shardCount])[shard] = count;
        if (total(user) == 0) {
            byUser.remove(user);
        }
    }

    int onShard(String user, int shard) {
        int[] counts = byUser.get(user);
        return counts == null ? 0 : counts[shard];
    }

    int total(String user) {
        int[] counts = byUser.get(user);
        return counts == null ? 0 : IntStream.of(counts).sum();
    }

    /** The user with the most sessions; null if there are no sessions. Every shard breaks ties in the same way. */
    @Nullable String largestUser() {
        return byUser.keySet().stream()
                .max(Comparator.comparingInt(this::total).thenComparing(Comparator.naturalOrder())).orElse(null);
    }

    /** The shard on which a user has the most sessions. */
    int busiestShard(String user) {
        int busiest = 0;
        for (int shard = 1; shard < shardCount; shard++) {
            busiest = onShard(user, shard) > onShard(user, busiest) ? shard : busiest;
        }
        return busiest;
    }
}
