package dev.seedlog.group.modern;

import dev.seedlog.machine.RejectedException;
import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Heartbeat validation shared by consumer, share and streams groups. A failed check throws {@link RejectedException}.
 */
public final class HeartbeatRules {

    /** The value of a number that a heartbeat leaves unchanged. */
    public static final int UNCHANGED = -1;
    /** More names than this in a subscription exceed the default size of a batch anyway. */
    public static final int MAX_SUBSCRIBED_TOPICS = 100_000;

    private HeartbeatRules() {
    }

    /** The value of a field after a heartbeat, in which null leaves it unchanged. */
    public static @Nullable String orLast(@Nullable String sent, @Nullable String last) {
        return sent == null ? last : sent;
    }

    public static int orLast(int sent, int last) {
        return sent == UNCHANGED ? last : sent;
    }

    /** Rejects blank ids with INVALID_REQUEST. Null stands for an id that the request may omit. */
    public static void requireIds(String groupId, @Nullable String memberId, @Nullable String instanceId,
            @Nullable String rackId) {
        require(memberId == null || !memberId.isBlank(), "MemberId can't be empty.");
        require(!groupId.isBlank(), "GroupId can't be empty.");
        require(instanceId == null || !instanceId.isBlank(), "InstanceId can't be empty.");
        require(rackId == null || !rackId.isBlank(), "RackId can't be empty.");
    }

    /** Rejects an epoch without a meaning, or without the fields that it needs, with INVALID_REQUEST. */
    public static void requireEpoch(int epoch, @Nullable String instanceId, int rebalanceTimeoutMs) {
        require(epoch != CurrentAssignment.JOIN_EPOCH || rebalanceTimeoutMs != UNCHANGED,
                "RebalanceTimeoutMs must be provided in first request.");
        require(epoch != CurrentAssignment.AWAY_EPOCH || instanceId != null, "InstanceId can't be null.");
        require(epoch >= CurrentAssignment.AWAY_EPOCH, "MemberEpoch is invalid.");
    }

    /** Rejects a request with INVALID_REQUEST unless a condition holds. */
    public static void require(boolean isValid, String message) {
        if (!isValid) {
            throw new RejectedException(ErrorCode.INVALID_REQUEST, message);
        }
    }

    /** Rejects an epoch that the member {@linkplain CurrentAssignment#acceptsHeartbeat cannot have}. */
    public static <K extends Comparable<K>> void requireUnfenced(CurrentAssignment<K> current, int requestEpoch,
            @Nullable Assignment<K> claimed) {
        if (!current.acceptsHeartbeat(requestEpoch, claimed)) {
            throw new RejectedException(ErrorCode.FENCED_MEMBER_EPOCH, "The member sent epoch " + requestEpoch
                    + ", but its epoch is " + current.epoch() + ". It must abandon all its partitions and rejoin.");
        }
    }
}
