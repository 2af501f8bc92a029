package dev.seedlog.replica.follower;

import dev.seedlog.env.CloseReason;
import dev.seedlog.log.RemoteLog;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.replica.served.LogStartFields;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.frame.ResponseHandler;
import dev.seedlog.wire.message.ListOffsetsResponse;
import dev.seedlog.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import org.jspecify.annotations.Nullable;

/**
 * Finds the offset at which a follower resumes when its fetch offset is outside the leader's local log.
 *
 * <p>After OFFSET_OUT_OF_RANGE, the follower asks for the leader's log end offset. If the leader's log is shorter, as
 * after an unclean election, the follower truncates to that offset. If the leader has deleted records beyond the
 * follower's log end, the follower empties its log and restarts at the leader's log start offset. A repair uses the
 * same lookup after an empty response, which does not show whether the leader's log ends at the fetch offset.
 *
 * <p>After OFFSET_MOVED_TO_TIERED_STORAGE, the follower restarts at the leader's first local offset, using the leader's
 * producer state. If the leader sends no producer state, the follower restarts at the end of an uploaded segment, using
 * the producer state in the object store (KIP-405).
 */
final class OffsetLocator {

    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final long EARLIEST_LOCAL = -4;

    /** Receives the result. */
    interface Listener {

        /** The follower has a new fetch offset. Fetching resumes once any truncation is durable. */
        void onLocated(FollowedPartition partition);

        /** The request failed; it has to be retried later. */
        void onNotLocated(FollowedPartition partition, ErrorCode error);

        /** The log cannot be used. */
        void onUnusable(FollowedPartition partition, LogDirectoryOffline problem);
    }

    private final LeaderConnection connection;
    private final FollowerRequests requests;
    private final Listener listener;

    OffsetLocator(LeaderConnection connection, FollowerRequests requests, Listener listener) {
        this.connection = connection;
        this.requests = requests;
        this.listener = listener;
    }

    /** Starts looking up the leader's offsets, because the leader's log may not contain the fetch offset. */
    void locate(FollowedPartition partition) {
        partition.become(PartitionFetchState.LOCATING);
        ask(partition, LATEST);
    }

    /** Starts looking up the leader's local log start offset, because the next records are only in the object store. */
    void locateAfterUploaded(FollowedPartition partition) {
        partition.become(PartitionFetchState.LOCATING);
        ask(partition, EARLIEST_LOCAL);
    }

    /** Starts loading producer state from the object store, for an empty log whose earlier records are there. */
    void locateProducers(FollowedPartition partition) {
        partition.become(PartitionFetchState.LOCATING);
        restartFrom(partition, partition.log().logEndOffset(), null, -1);
    }

    private void takeLocalStart(FollowedPartition partition, ListOffsetsPartitionResponse response) {
        long offset = response.offset();
        RepairProgress repair = partition.repair();
        if (repair.isActive() && partition.fetchOffset() < offset && offset <= partition.log().logEndOffset()) {
            repair.skipUploaded(offset);
            partition.become(PartitionFetchState.FETCHING);
            listener.onLocated(partition);
        } else if (offset >= partition.fetchOffset()) {
            // Only the manifest's leader epochs show whether records past the leader's local start have diverged.
            ProducerSnapshot producers = offset >= partition.log().logEndOffset() ? LogStartFields.producersIn(response)
                    : null;
            restartFrom(partition, offset, producers, LogStartFields.epochBeforeIn(response));
        } else {
            listener.onNotLocated(partition, ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE);
        }
    }

    /** {@code ofLeader} and {@code leadersEpochBefore} describe the leader's log at {@code minOffset}, if known. */
    private void restartFrom(FollowedPartition partition, long minOffset, @Nullable ProducerSnapshot ofLeader,
            int leadersEpochBefore) {
        RemoteLog remote = partition.log().remote();
        if (remote == null) {
            // This broker has yet to learn that the topic is tiered.
            listener.onNotLocated(partition, ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE);
            return;
        }
        remote.findRestartPoint(minOffset, partition.leaderEpoch(), ofLeader, point -> {
            if (partition.state() != PartitionFetchState.LOCATING) {
                return;
            } else if (point == null || partition.continues(minOffset, point.epochBeforeRequested())) {
                listener.onNotLocated(partition, ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE);
                return;
            }
            try {
                if (point.isOnlyCopy()) {
                    // The object store is missing local records. Truncate first, so that they are quarantined
                    // instead of deleted. The next fetch repeats this search.
                    partition.truncateTo(partition.log().logStartOffset());
                } else {
                    boolean isKnownToLeader = point.producers().offset() == minOffset && leadersEpochBefore >= 0;
                    partition.restartAt(point.producers(), isKnownToLeader ? leadersEpochBefore : point.epochBefore());
                }
                listener.onLocated(partition);
            } catch (LogDirectoryOffline e) {
                listener.onUnusable(partition, e);
            }
        });
    }

    private void ask(FollowedPartition partition, long timestamp) {
        if (!connection.send(Api.LIST_OFFSETS, requests.offset(partition, timestamp), 0,
                new Receiver(partition, timestamp))) {
            listener.onNotLocated(partition, ErrorCode.NETWORK_EXCEPTION);
        }
    }

    private void take(FollowedPartition partition, long timestamp, ListOffsetsPartitionResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error != ErrorCode.NONE) {
            listener.onNotLocated(partition, error);
            return;
        }
        long offset = response.offset();
        long end = partition.log().logEndOffset();
        if (timestamp == LATEST) {
            partition.setLeaderEndOffset(offset);
        }
        if (timestamp == EARLIEST_LOCAL) {
            takeLocalStart(partition, response);
        } else if (timestamp == LATEST && offset >= 0 && offset < end) {
            partition.truncateTo(offset);
            listener.onLocated(partition);
        } else if (timestamp == LATEST) {
            ask(partition, EARLIEST);
        } else if (offset > end || (offset == end && partition.isEmptyAndAheadOfLeader())) {
            partition.truncateFullyAndStartAt(offset, LogStartFields.epochBeforeIn(response));
            listener.onLocated(partition);
        } else if (partition.repair().isActive() && offset > partition.fetchOffset()) {
            partition.repair().skipDeleted(offset);
            partition.become(PartitionFetchState.FETCHING);
            listener.onLocated(partition);
        } else {
            // The offset is in range, perhaps because the leader's log has changed.
            listener.onNotLocated(partition, ErrorCode.OFFSET_OUT_OF_RANGE);
        }
    }

    /** Handles the ListOffsets response. */
    private final class Receiver implements ResponseHandler {
        private final FollowedPartition partition;
        private final long timestamp;

        private Receiver(FollowedPartition partition, long timestamp) {
            this.partition = partition;
            this.timestamp = timestamp;
        }

        @Override
        public void onResponse(WireReader body, short version) {
            ListOffsetsResponse response = ListOffsetsResponse.read(body, version);
            if (response.topics().size() != 1 || response.topics().get(0).partitions().size() != 1) {
                throw new WireFormatException("ListOffsets response", body.position(),
                        "not exactly the requested partition");
            }
            if (partition.state() != PartitionFetchState.LOCATING) {
                return;
            }
            try {
                take(partition, timestamp, response.topics().get(0).partitions().get(0));
            } catch (LogDirectoryOffline e) {
                listener.onUnusable(partition, e);
            } catch (CorruptFileException e) {
                partition.log().corruption().suspect(e);
                listener.onNotLocated(partition, ErrorCode.KAFKA_STORAGE_ERROR);
            }
        }

        @Override
        public void onLost(CloseReason why) {
            if (partition.state() == PartitionFetchState.LOCATING) {
                listener.onNotLocated(partition, ErrorCode.NETWORK_EXCEPTION);
            }
        }
    }
}
