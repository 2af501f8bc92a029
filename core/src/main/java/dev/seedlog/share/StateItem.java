package dev.seedlog.share;

import dev.seedlog.base.Uuid;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One partition's entry in a share coordinator request or response.
 *
 * @param state the share partition state; fields that the API does not carry are unset
 * @param rejection the error in a response; null if there is no error
 * @param user the user on whose behalf a request changes the state; null if unknown
 */
public record StateItem(TopicPartitionId id, ShareState state, @Nullable Rejection rejection, @Nullable String user) {

    /** An item without an error. */
    public static StateItem of(TopicPartitionId id, ShareState state) {
        return new StateItem(id, state, null, null);
    }

    /** A result with an error. Its numbers are 0, as in Kafka's responses. */
    public static StateItem rejected(TopicPartitionId id, Rejection rejection) {
        return new StateItem(id, new ShareState(0, 0, 0, ShareState.UNSET, List.of()), rejection, null);
    }

    static StateItem of(Uuid topicId, int partition, ShareState state) {
        return of(new TopicPartitionId(topicId, partition), state);
    }

    static StateItem of(Uuid topicId, int partition, ShareState state, short errorCode, @Nullable String message) {
        return new StateItem(new TopicPartitionId(topicId, partition), state,
                errorCode == ErrorCode.NONE.code() ? null : new Rejection(ErrorCode.forCode(errorCode), message), null);
    }

    /** This item in a request on behalf of a user. */
    public StateItem by(@Nullable String requester) {
        return new StateItem(id, state, rejection, requester);
    }

    int partition() {
        return id.partitionId();
    }

    short errorCode() {
        return Rejection.codeOf(rejection);
    }

    @Nullable String errorMessage() {
        return Rejection.textOf(rejection);
    }
}
