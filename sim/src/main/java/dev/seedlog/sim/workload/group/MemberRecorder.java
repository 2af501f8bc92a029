package dev.seedlog.sim.workload.group;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.group.CommitListener;
import dev.seedlog.client.group.GroupGeneration;
import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.Invocation;
import dev.seedlog.histories.OpValue;
import dev.seedlog.sim.workload.history.MemberActivity;
import dev.seedlog.sim.workload.history.PollRecorder;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RegisterOp;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Records a group member's partition assignments, reads and offset commits in the operation history. */
public final class MemberRecorder {

    private final Recorder recorder;
    private final String group;
    private final PollRecorder polls;

    public MemberRecorder(Recorder recorder, String group) {
        this.recorder = recorder;
        this.group = group;
        this.polls = new PollRecorder(recorder);
    }

    public PollRecorder polls() {
        return polls;
    }

    /** The member starts joining with the consumer protocol. */
    public void joining(GroupGeneration generation) {
        OpValue member = membership(generation, List.of());
        polls.lane().invoke(F.GROUP_JOIN, member).ok(member);
    }

    /** A heartbeat of the consumer protocol got no response. */
    public void heartbeatLost(GroupGeneration generation) {
        recorder.admins().invoke(F.GROUP_HEARTBEAT, membership(generation, List.of()), Extras.NONE).info(Extras.NONE);
    }

    public void assigned(GroupGeneration generation, SortedMap<TopicPartition, Integer> owned) {
        OpValue all = membership(generation, owned.values());
        polls.lane().invoke(F.GROUP_ASSIGN, membership(generation, null)).ok(all);
    }

    public void revoked(GroupGeneration generation, SortedMap<TopicPartition, Integer> revoked, boolean lost) {
        OpValue all = membership(generation, revoked.values());
        polls.lane().invoke(F.GROUP_REVOKE, all).ok(all, lost ? Extras.of(Extras.LOST, true) : Extras.NONE);
        revoked.values().forEach(polls::ends);
    }

    void resumed(GroupGeneration generation, int key, long committed) {
        polls.lane().invoke(F.FETCH_COMMITTED, offsets(generation, key, null))
                .ok(offsets(generation, key, List.of(committed)));
        polls.begins(key);
    }

    /** The member fetches a committed offset at some time from now on. Returns the receiver of that offset. */
    public LongConsumer resuming(GroupGeneration generation, int key) {
        Invocation open = recorder.admins().invoke(F.FETCH_COMMITTED, offsets(generation, key, null), Extras.NONE);
        return committed -> open.ok(offsets(generation, key, List.of(committed)));
    }

    private OpValue offsets(GroupGeneration generation, int key, @Nullable List<Long> committed) {
        return new OpValue.Offsets(group, generation.memberId(), generation.id(), List.of((long) key), committed);
    }

    public CommitListener committing(GroupGeneration generation, SortedMap<TopicPartition, Long> offsets,
            SortedMap<TopicPartition, Integer> keys) {
        return new Committing(generation, offsets, keys);
    }

    private OpValue membership(GroupGeneration generation, @Nullable Collection<Integer> keys) {
        return new OpValue.Membership(group, generation.memberId(), generation.id(),
                keys == null ? null : keys.stream().map(Integer::longValue).toList());
    }

    private static boolean nothingCommitted(ErrorCode error) {
        Set<ErrorCode> certain = EnumSet.of(ErrorCode.ILLEGAL_GENERATION, ErrorCode.UNKNOWN_MEMBER_ID,
                ErrorCode.REBALANCE_IN_PROGRESS, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
                ErrorCode.FENCED_INSTANCE_ID, ErrorCode.STALE_MEMBER_EPOCH, ErrorCode.OFFSET_METADATA_TOO_LARGE,
                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, ErrorCode.UNKNOWN_TOPIC_ID);
        return certain.contains(error);
    }

    /** A pending commit. */
    private final class Committing implements CommitListener {
        private final GroupGeneration generation;
        private final SortedMap<TopicPartition, Long> offsets;
        private final SortedMap<TopicPartition, Integer> keys;
        private final Invocation open;

        private Committing(GroupGeneration generation, SortedMap<TopicPartition, Long> offsets,
                SortedMap<TopicPartition, Integer> keys) {
            this.generation = generation;
            this.offsets = offsets;
            this.keys = keys;
            this.open = recorder.admins().invoke(F.COMMIT, value(keys.keySet()), Extras.NONE);
        }

        private OpValue value(Collection<TopicPartition> partitions) {
            List<Long> numbers = new ArrayList<>();
            List<Long> positions = new ArrayList<>();
            for (TopicPartition partition : partitions) {
                numbers.add((long) requireNonNull(keys.get(partition)));
                positions.add(offsets.get(partition));
            }
            return new OpValue.Offsets(group, generation.memberId(), generation.id(), numbers, positions);
        }

        @Override
        public void onResponse(SortedMap<TopicPartition, ErrorCode> results) {
            List<TopicPartition> done = new ArrayList<>();
            ErrorCode first = ErrorCode.NONE;
            boolean known = true;
            for (TopicPartition partition : keys.keySet()) {
                ErrorCode error = results.getOrDefault(partition, ErrorCode.UNKNOWN_SERVER_ERROR);
                if (error == ErrorCode.NONE) {
                    done.add(partition);
                } else {
                    known &= nothingCommitted(error);
                    first = error;
                }
            }
            if (first == ErrorCode.STALE_MEMBER_EPOCH) {
                recorder.counts().count(MemberActivity.STALE_COMMIT_REJECTED);
            }
            Extras why = first == ErrorCode.NONE ? Extras.NONE : Extras.of(Extras.ERROR, RegisterOp.keyword(first));
            if (!known) {
                open.info(why);
            } else if (done.isEmpty()) {
                open.fail(why);
            } else {
                open.ok(value(done), why);
            }
        }

        @Override
        public void onLost() {
            open.info(Extras.of(Extras.ERROR, RegisterOp.keyword(ErrorCode.NETWORK_EXCEPTION)));
        }
    }
}
