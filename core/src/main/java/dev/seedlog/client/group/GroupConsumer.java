package dev.seedlog.client.group;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.ClusterClient;
import dev.seedlog.client.fetch.FetchListener;
import dev.seedlog.client.fetch.Fetcher;
import dev.seedlog.client.fetch.FetcherSettings;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.record.RecordReader;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A consumer in a group (classic protocol). It fetches its assigned partitions from their committed offsets and commits
 * its positions. The position is after the last record passed to the {@link FetchListener}.
 */
public final class GroupConsumer {

    private final ClusterClient cluster;
    private final GroupSettings settings;
    private final GroupListener listener;
    private final Fetcher fetcher;
    private final GroupMembership membership;
    private final GroupOffsets offsets;
    private final GroupLeader leader;
    private final Timer autoCommit;
    private final SortedSet<String> topics = new TreeSet<>();
    private final SortedSet<TopicPartition> owned = new TreeSet<>();
    private GroupGeneration ownedIn = GroupGeneration.NONE;

    /** A member that joins after {@link #subscribe}. */
    public GroupConsumer(ShardEnv env, ClusterClient cluster, GroupSettings settings, GroupListener listener,
            FetcherSettings fetching, RecordReader reader, FetchListener records) {
        this.cluster = cluster;
        this.settings = settings;
        this.listener = listener;
        this.fetcher = new Fetcher(env, cluster, fetching, reader, records);
        this.membership = new GroupMembership(env, cluster, settings, new Membership());
        this.offsets = new GroupOffsets(env, cluster, settings, membership, new Offsets());
        this.leader = new GroupLeader(cluster, settings.protocol().assignor());
        this.autoCommit = env.timers().create("auto commit", this::autoCommit);
    }

    /** Sets the subscription and joins the group. */
    public void subscribe(List<String> names) {
        boolean first = topics.isEmpty();
        topics.clear();
        topics.addAll(names);
        cluster.want(names);
        if (first) {
            cluster.addListener(this::advance);
            autoCommitLater();
            advance();
        } else {
            membership.rejoin();
        }
    }

    /** The state of the membership. */
    public MemberState state() {
        return membership.state();
    }

    /** The current generation. */
    public GroupGeneration generation() {
        return membership.generation();
    }

    /** The assigned partitions. */
    public SortedSet<TopicPartition> owned() {
        return new TreeSet<>(owned);
    }

    /** The fetcher of the assigned partitions. */
    public Fetcher fetcher() {
        return fetcher;
    }

    /** Seeks to another position of an assigned partition. */
    public void seek(TopicPartition partition, long position) {
        if (owned.contains(partition)) {
            offsets.forget(new TreeSet<>(List.of(partition)));
            fetcher.assignAt(partition, position);
            fetcher.advance();
        }
    }

    /** The membership with which a transactional producer commits offsets of this consumer. */
    public ConsumerGroupMetadata metadata() {
        return new ConsumerGroupMetadata(settings.groupId(), membership.generation(), settings.instanceId());
    }

    /** Seeks to the committed offsets of all assigned partitions, as after an aborted transaction. */
    public void seekToCommitted() {
        owned.forEach(fetcher::unassign);
        offsets.want(owned);
    }

    /**
     * Commits all positions, without retries.
     *
     * @return false if there is nothing to commit or no connection to the coordinator
     */
    public boolean commit() {
        return commit(() -> {});
    }

    /** Commits, revokes all partitions and leaves the group. */
    public void close() {
        autoCommit.stop();
        if (membership.state() == MemberState.STABLE && settings.autoCommitIntervalMs() > 0 && commit(this::leave)) {
            return;
        }
        leave();
    }

    /** Stops without a request to the coordinator, as a killed process. */
    public void abandon() {
        autoCommit.stop();
        offsets.stop();
        fetcher.stop();
        membership.abandon();
    }

    private void leave() {
        if (membership.state() != MemberState.LEAVING && membership.state() != MemberState.STOPPED) {
            offsets.stop();
            revoke(new TreeSet<>(owned));
            membership.leave();
        }
    }

    private void advance() {
        if (leader.outdated()) {
            leader.end();
            membership.rejoin();
        } else {
            membership.advance();
        }
        offsets.advance();
    }

    private void autoCommit() {
        if (membership.state() == MemberState.STABLE) {
            commit();
        }
        autoCommitLater();
    }

    private void autoCommitLater() {
        if (settings.autoCommitIntervalMs() > 0) {
            autoCommit.startIn(Nanos.ofMillis(settings.autoCommitIntervalMs()));
        }
    }

    private SortedMap<TopicPartition, Long> positions() {
        SortedMap<TopicPartition, Long> positions = new TreeMap<>();
        for (TopicPartition partition : owned) {
            long position = fetcher.position(partition);
            if (position >= 0) {
                positions.put(partition, position);
            }
        }
        return positions;
    }

    private boolean commit(Runnable then) {
        SortedMap<TopicPartition, Long> positions = positions();
        Commit commit = new Commit(then);
        if (positions.isEmpty() || !offsets.commit(positions, commit)) {
            return false;
        }
        commit.listener = listener.onCommitting(membership.generation(), positions);
        return true;
    }

    private void revoke(SortedSet<TopicPartition> revoked) {
        if (!revoked.isEmpty()) {
            revoked.forEach(fetcher::unassign);
            owned.removeAll(revoked);
            offsets.forget(revoked);
            listener.onRevoked(ownedIn, revoked);
        }
    }

    /** Passes on the result of a commit, then continues a pending rebalance or close. */
    private static final class Commit implements CommitListener {
        private final Runnable then;
        @LateInit
        private CommitListener listener;

        private Commit(Runnable then) {
            this.then = then;
        }

        @Override
        public void onResponse(SortedMap<TopicPartition, ErrorCode> results) {
            listener.onResponse(results);
            then.run();
        }

        @Override
        public void onLost() {
            listener.onLost();
            then.run();
        }
    }

    /** Callbacks of the membership. */
    private final class Membership implements GroupMembership.Owner {
        @Override
        public void onPrepare() {
            leader.end();
            boolean committing = settings.autoCommitIntervalMs() > 0 && commit(this::prepare);
            if (!committing) {
                prepare();
            }
        }

        private void prepare() {
            if (membership.state() == MemberState.PREPARING) {
                if (!settings.protocol().cooperative()) {
                    revoke(new TreeSet<>(owned));
                }
                membership.prepared();
            }
        }

        @Override
        public ConsumerProtocol.Subscription onJoin() {
            return new ConsumerProtocol.Subscription(new TreeSet<>(topics), new TreeSet<>(owned), ownedIn.id());
        }

        @Override
        public SortedMap<String, BufferSlice> onLead(SortedMap<String, ConsumerProtocol.Subscription> members) {
            return leader.divide(members);
        }

        @Override
        public void onAssigned(SortedSet<TopicPartition> assigned) {
            SortedSet<TopicPartition> revoked = new TreeSet<>(owned);
            revoked.removeAll(assigned);
            revoke(revoked);
            SortedSet<TopicPartition> added = new TreeSet<>(assigned);
            added.removeAll(owned);
            owned.addAll(added);
            ownedIn = membership.generation();
            listener.onAssigned(ownedIn, new TreeSet<>(owned), added);
            offsets.want(added);
            if (!revoked.isEmpty()) {
                // Revoked partitions are assigned to others in the next generation.
                membership.rejoin();
            }
        }

        @Override
        public void onFenced() {
            leader.end();
            SortedSet<TopicPartition> lost = new TreeSet<>(owned);
            lost.forEach(fetcher::unassign);
            owned.clear();
            offsets.forget(lost);
            GroupGeneration lostIn = ownedIn;
            ownedIn = membership.generation();
            if (!lost.isEmpty()) {
                listener.onLost(lostIn, lost);
            }
        }

        @Override
        public void onCoordinator() {
            offsets.advance();
        }

        @Override
        public void onStopped(ErrorCode why) {
            autoCommit.stop();
            offsets.stop();
            if (!owned.isEmpty()) {
                onFenced();
            }
            fetcher.stop();
            listener.onStopped(why);
        }
    }

    /** Callbacks of the committed offsets. */
    private final class Offsets implements GroupOffsets.Owner {
        @Override
        public void onCommitted(TopicPartition partition, long offset) {
            listener.onResumed(membership.generation(), partition, offset);
            if (offset >= 0) {
                fetcher.assignAt(partition, offset);
            } else {
                fetcher.assign(partition, settings.fromEarliest());
            }
            fetcher.advance();
        }

        @Override
        public void onRejected(ErrorCode error) {
            listener.onStopped(error);
        }
    }
}
