package dev.seedlog.server.partition;

import dev.seedlog.base.InvariantViolation;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.Timers;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.replica.leader.PartitionLeader;
import dev.seedlog.replica.leader.PendingDelete;
import dev.seedlog.replica.lookup.PartitionLookup;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.grant.Grant;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.DeleteRecordsRequest;
import dev.seedlog.wire.message.DeleteRecordsResponse;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles DeleteRecords, versions 0 to 2 (KIP-107): advances the log start offset, at most to the high watermark. The
 * response waits until all live replicas have advanced their log start offsets.
 */
public final class DeleteRecordsHandler {

    private static final long HIGH_WATERMARK = -1;

    private final PartitionLookup lookup;
    private final Timers timers;

    public DeleteRecordsHandler(PartitionLookup lookup, Timers timers) {
        this.lookup = lookup;
        this.timers = timers;
    }

    void handle(RequestContext context, DeleteRecordsRequest request) {
        List<PendingDelete.Part> parts = new ArrayList<>();
        PendingDelete pending = new PendingDelete(() -> context.resume(() -> context.respond(respond(request, parts))));
        for (DeleteRecordsRequest.DeleteRecordsTopic topic : request.topics()) {
            Grant grant = lookup.authorize(context.client(), AclOperation.DELETE, topic.name());
            for (DeleteRecordsRequest.DeleteRecordsPartition partition : topic.partitions()) {
                parts.add(delete(pending, grant, topic.name(), partition));
            }
        }
        context.whenAbandoned(pending::abandon);
        pending.begin(timers, Nanos.ofMillis(Math.max(0, request.timeoutMs())));
    }

    private PendingDelete.Part delete(PendingDelete pending, @Nullable Grant grant, String topic,
            DeleteRecordsRequest.DeleteRecordsPartition asked) {
        PartitionLookup.Result result = lookup.find(grant, Uuid.ZERO, topic, asked.partitionIndex());
        ErrorCode error = result.error();
        if (error != ErrorCode.NONE) {
            return pending.addRejected(error);
        }
        if (InternalTopics.contains(topic)) {
            return pending.addRejected(ErrorCode.INVALID_TOPIC_EXCEPTION);
        }
        PartitionLeader leader = result.requireLeader();
        if (leader.log().config().compacts() && !leader.log().config().deletes()) {
            // Deleting records would break the guarantee of a compacted log to keep the latest value of every key.
            return pending.addRejected(ErrorCode.POLICY_VIOLATION);
        }
        long offset = asked.offset() == HIGH_WATERMARK ? leader.highWatermark() : asked.offset();
        if (offset < 0 || offset > leader.highWatermark()) {
            return pending.addRejected(ErrorCode.OFFSET_OUT_OF_RANGE);
        }
        try {
            leader.deleteRecordsBefore(offset);
            return pending.add(leader, offset);
        } catch (LogDirectoryOffline e) {
            return pending.addRejected(ErrorCode.KAFKA_STORAGE_ERROR);
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            throw InvariantViolation.interrupted("a deletion of records in " + leader.log().partition(), e);
        }
    }

    private static DeleteRecordsResponse respond(DeleteRecordsRequest request, List<PendingDelete.Part> parts) {
        Iterator<PendingDelete.Part> next = parts.iterator();
        List<DeleteRecordsResponse.DeleteRecordsTopicResult> topics = new ArrayList<>();
        for (DeleteRecordsRequest.DeleteRecordsTopic topic : request.topics()) {
            List<DeleteRecordsResponse.DeleteRecordsPartitionResult> partitions = new ArrayList<>();
            for (DeleteRecordsRequest.DeleteRecordsPartition partition : topic.partitions()) {
                PendingDelete.Part part = next.next();
                partitions.add(DeleteRecordsResponse.DeleteRecordsPartitionResult.builder()
                        .partitionIndex(partition.partitionIndex()).errorCode(part.error().code())
                        .lowWatermark(part.lowWatermark()).build());
            }
            topics.add(DeleteRecordsResponse.DeleteRecordsTopicResult.builder().name(topic.name())
                    .partitions(partitions).build());
        }
        return DeleteRecordsResponse.builder().topics(topics).build();
    }

    /** The response if the entire request fails. */
    static WireMessage failed(DeleteRecordsRequest request, short version, ErrorCode error) {
        List<DeleteRecordsResponse.DeleteRecordsTopicResult> topics = new ArrayList<>();
        for (DeleteRecordsRequest.DeleteRecordsTopic topic : request.topics()) {
            topics.add(DeleteRecordsResponse.DeleteRecordsTopicResult.builder().name(topic.name())
                    .partitions(topic.partitions().stream()
                            .map(partition -> DeleteRecordsResponse.DeleteRecordsPartitionResult.builder()
                                    .partitionIndex(partition.partitionIndex()).lowWatermark(-1)
                                    .errorCode(error.code()).build())
                            .toList())
                    .build());
        }
        return DeleteRecordsResponse.builder().topics(topics).build();
    }
}
