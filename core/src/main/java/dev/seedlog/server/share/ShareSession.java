package dev.seedlog.server.share;

import dev.seedlog.env.FetchProbes;
import dev.seedlog.machine.StateBudget;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.request.RequestOrigin;
import dev.seedlog.request.memory.MemoryAccount;
import dev.seedlog.server.service.BrokerShard;
import dev.seedlog.server.shard.PartitionOwnership;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A share session: the set of partitions that one member fetches from this broker. The session closes when the
 * connection that opened it closes, which also releases the member's locks.
 */
final class ShareSession implements MemoryAccount.Owner {

    /** The epoch of the request that opens a session. */
    static final int OPEN_EPOCH = 0;
    /** The epoch of the request that closes it. */
    static final int CLOSE_EPOCH = -1;

    private static final int OVERHEAD_BYTES = 1_024;
    /** The entry here, and the subscription on the partition's shard. */
    private static final int PARTITION_BYTES = 384;

    private final long id;
    private final Key key;
    private final String user;
    private final BrokerShard shard;
    private final ShareMessageChannel mailbox;
    private final ShareMetrics metrics;
    private final ShareSettings settings;
    private final RequestOrigin.Presence connection;
    private final MemoryAccount account;
    private final Consumer<ShareSession> onClosed;
    private final Runnable onDisconnect = this::evict;
    /** The shard of each partition. */
    private final Map<TopicPartitionId, Integer> owners = new LinkedHashMap<>();
    /** The partitions of topics that this broker does not know, whose shards are unknown too. */
    private final Set<TopicPartitionId> unknown = new TreeSet<>();
    /** The shards that have a {@link ShareSessionPart}. */
    private final BitSet parts = new BitSet();
    /** The shards that the next fetch has to ask. */
    private final BitSet due = new BitSet();
    private int nextEpoch = 1;
    /** The shard that the next fetch queries first; may be one past the last shard. */
    private int firstShard;
    private @Nullable PendingShareFetch fetch;

    /** Identifies a session. A broker has at most one session per group and {@link ShareMember#qualifiedId}. */
    record Key(String groupId, String memberId) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            int order = groupId.compareTo(other.groupId);
            return order != 0 ? order : memberId.compareTo(other.memberId);
        }
    }

    /** Opens a session without partitions. {@code id} is unique on the node. */
    ShareSession(long id, Key key, RequestOrigin origin, ShareContext context, ShareMessageChannel mailbox,
            Consumer<ShareSession> onClosed) {
        this.id = id;
        this.key = key;
        this.user = origin.client().user();
        this.shard = context.shard();
        this.mailbox = mailbox;
        this.metrics = context.metrics();
        this.settings = context.settingsOf(key.groupId);
        this.onClosed = onClosed;
        this.connection = origin.presence();
        connection.whenGone(onDisconnect);
        account = shard.memory().open(this);
    }

    long id() {
        return id;
    }

    Key key() {
        return key;
    }

    int size() {
        return owners.size() + unknown.size();
    }

    Set<TopicPartitionId> unknownPartitions() {
        return unknown;
    }

    int lockDurationMs() {
        return settings.rules().lockDurationMs();
    }

    /** Counts a request if it has the next epoch. After the largest one follows 1. */
    boolean tryAdvance(int epoch) {
        if (epoch != nextEpoch) {
            return false;
        }
        nextEpoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        return true;
    }

    /** The shard of a partition; this one if its topic is unknown. */
    int ownerOf(TopicPartitionId partition) {
        Integer known = owners.get(partition);
        return known != null ? known : new PartitionOwnership(shard.owners(), shard.metadata())
                .of(partition.topicId(), null, partition.partitionId());
    }

    /** Whether the member has added a partition of a known topic, and not forgotten it. */
    boolean has(TopicPartitionId partition) {
        return owners.containsKey(partition);
    }

    /** Adds the partitions that a ShareFetch names, and then removes those that it forgets. */
    void update(ShareMember member, List<TopicPartitionId> named, List<TopicPartitionId> forgotten) {
        named.stream().filter(partition -> !owners.containsKey(partition)).forEach(unknown::add);
        Map<Integer, ShareMessage.Update> updates = new TreeMap<>();
        IntFunction<ShareMessage.Update> updateOf = owner -> updates.computeIfAbsent(owner,
                absent -> new ShareMessage.Update(id, member, new ArrayList<>(), new ArrayList<>()));
        for (TopicPartitionId partition : forgotten) {
            unknown.remove(partition);
            Integer owner = owners.remove(partition);
            if (owner != null) {
                updateOf.apply(owner).forgotten().add(partition);
            }
        }
        for (TopicPartitionId partition : List.copyOf(unknown)) {
            if (shard.metadata().image().topics().topic(partition.topicId()) != null) {
                int owner = ownerOf(partition);
                unknown.remove(partition);
                owners.put(partition, owner);
                updateOf.apply(owner).added().add(partition);
                parts.set(owner);
                due.set(owner);
            }
        }
        updates.forEach(mailbox::send);
        account.charge(OVERHEAD_BYTES + StateBudget.sizeBytes(key.groupId) + (long) PARTITION_BYTES * size()
                - account.bytes());
    }

    int firstShard() {
        return firstShard;
    }

    /** Moves the shard that supplied a response's first records to the end of the order. */
    void rotatePast(int owner) {
        firstShard = owner + 1;
    }

    /** Makes a fetch the one that waits for records, and returns the shards that it has to ask. */
    BitSet begin(PendingShareFetch next) {
        endWait();
        fetch = next;
        for (int owner = due.nextSetBit(0); owner >= 0; owner = due.nextSetBit(owner + 1)) {
            probe(owner, FetchProbes.Status.WAITING);
        }
        return (BitSet) due.clone();
    }

    void onComplete(PendingShareFetch complete) {
        fetch = fetch == complete ? null : fetch;
        shard.env().probes().fetches().onResponse(FetchProbes.Kind.SHARE_CONSUMER, id);
    }

    void onAcquired(int from, ShareMessage.Acquired result) {
        due.set(from, !result.isIdle());
        probe(from, FetchProbes.Status.IDLE);
    }

    private void probe(int owner, FetchProbes.Status status) {
        shard.env().probes().fetches().onPartition(FetchProbes.Kind.SHARE_CONSUMER, id, owner, status);
    }

    void onReady(int from) {
        due.set(from);
        if (fetch != null) {
            fetch.onReady(from);
        }
    }

    private void endWait() {
        if (fetch != null) {
            fetch.stop();
        }
    }

    /** Closes the session. If the member has opened a replacement session, the new session inherits the locks. */
    void close(boolean releasesLocks) {
        onClosed.accept(this);
        endWait();
        connection.cancel(onDisconnect);
        account.close();
        parts.stream().forEach(owner -> mailbox.send(owner, new ShareMessage.Close(id, releasesLocks)));
    }

    @Override
    public String user() {
        return user;
    }

    @Override
    public void evict() {
        metrics.sessionEvicted();
        close(true);
    }
}
