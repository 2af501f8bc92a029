package dev.seedlog.app.seeds;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.share.AssignedPartition;
import dev.seedlog.client.share.ClientShareRequest;
import dev.seedlog.client.share.ClientShareRequest.Range;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.oracle.replica.AcknowledgedRange;
import dev.seedlog.sim.oracle.response.WireTap;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.plan.WorkerPlan;
import dev.seedlog.sim.workload.queue.ShareRecorder;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ShareAcknowledgeRequest;
import dev.seedlog.wire.message.ShareAcknowledgeResponse;
import dev.seedlog.wire.message.ShareFetchRequest;
import dev.seedlog.wire.message.ShareFetchResponse;
import dev.seedlog.wire.message.ShareFetchResponse.AcquiredRecords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records the requests of a KafkaShareConsumer. Its API hides sessions, prefetches and lost responses, without which a
 * history would excuse nearly any delivery.
 */
final class ShareRequestWatch implements ConnectionWatch {

    private static final int OPEN_EPOCH = 0;

    private final Workload workload;
    private final WorkerPlan plan;
    private final ShareRecorder recording;
    private final WireTap tap;
    /** The last request on each connection. */
    private final Map<Long, ClientShareRequest> requests = new HashMap<>();
    /** All partitions that fetches have named. A later one may acquire records from any of them. */
    private final SortedSet<AssignedPartition> named = new TreeSet<>();
    private long connection;
    private int sessions;

    ShareRequestWatch(SimWorld world, Workload workload, WorkerPlan plan, ShareRecorder recording) {
        this.workload = workload;
        this.plan = plan;
        this.recording = recording;
        tap = new WireTap(world, Set.of(Api.SHARE_FETCH, Api.SHARE_ACKNOWLEDGE), Integer.MAX_VALUE, exchange -> {
            WireMessage message = exchange.response() == null ? exchange.request() : exchange.response();
            if (message instanceof ShareFetchRequest fetch) {
                onRequest(fetch);
            } else if (message instanceof ShareAcknowledgeRequest acknowledge) {
                sent(acknowledge, acknowledge.memberId(), acknowledge.shareSessionEpoch(), 0);
            } else if (message instanceof ShareFetchResponse fetched) {
                onResponse(fetched);
            } else {
                onResponse((ShareAcknowledgeResponse) message);
            }
        });
    }

    @Override
    public void onBytes(long from, boolean isRequest, byte[] bytes) {
        connection = from;
        tap.onSent(from, isRequest, "", "", bytes);
        tap.afterEvent();
    }

    private void onRequest(ShareFetchRequest fetch) {
        fetch.topics().forEach(topic -> topic.partitions()
                .forEach(each -> named.add(partition(topic.topicId(), each.partitionIndex()))));
        sent(fetch, fetch.memberId(), fetch.shareSessionEpoch(), fetch.maxRecords());
    }

    private void sent(WireMessage message, String memberId, int epoch, int maxRecords) {
        SortedMap<AssignedPartition, List<Range>> acks = new TreeMap<>();
        AcknowledgedRange.allIn(message).forEach(each -> acks
                .computeIfAbsent(partition(each.topicId(), each.partition()), unseen -> new ArrayList<>())
                .add(each.range()));
        List<AssignedPartition> fetched = maxRecords == 0 ? List.of() : List.copyOf(named);
        ClientShareRequest before = requests.get(connection);
        int session = before == null || epoch == OPEN_EPOCH ? sessions++ : before.session();
        ClientShareRequest request =
                new ClientShareRequest(ShareRecorder.UNKNOWN_BROKER, session, fetched, maxRecords, acks);
        requests.put(connection, request);
        recording.sent(memberId, request);
    }

    private void onResponse(ShareFetchResponse response) {
        ClientShareRequest request = requests.get(connection);
        response.responses().forEach(topic -> topic.partitions().forEach(each -> {
            AssignedPartition partition = partition(topic.topicId(), each.partitionIndex());
            recording.acknowledged(request, partition, ErrorCode.forCode(each.acknowledgeErrorCode()));
            if (each.records() instanceof Payload.Bytes batches) {
                read(partition, batches.slice(), each.acquiredRecords());
            }
        }));
        recording.completed(request, ErrorCode.forCode(response.errorCode()));
    }

    private void read(AssignedPartition partition, BufferSlice batches, List<AcquiredRecords> acquired) {
        BatchCursor cursor = new BatchCursor().wrap(batches.buffer(), batches.offset(), batches.lengthBytes());
        RecordReader record = new RecordReader(workload.codecs());
        BatchCursor.Step step = cursor.next();
        for (; step == BatchCursor.Step.BATCH && cursor.batch().isCrcValid(); step = cursor.next()) {
            for (record.wrap(cursor.batch()); !cursor.batch().isControl() && record.next();) {
                acquired.stream()
                        .filter(range -> range.firstOffset() <= record.offset()
                                && record.offset() <= range.lastOffset())
                        .forEach(range -> recording.received(partition, range.deliveryCount(), record));
            }
        }
        record.release();
        if (step != BatchCursor.Step.END) {
            recording.corrupt(partition, acquired.get(0).firstOffset(), "a batch is corrupt");
        }
    }

    private void onResponse(ShareAcknowledgeResponse response) {
        ClientShareRequest request = requests.get(connection);
        response.responses().forEach(topic -> topic.partitions().forEach(each -> recording.acknowledged(request,
                partition(topic.topicId(), each.partitionIndex()), ErrorCode.forCode(each.errorCode()))));
        recording.completed(request, ErrorCode.forCode(response.errorCode()));
    }

    private AssignedPartition partition(Uuid topicId, int index) {
        String topic = plan.topics().stream().filter(name -> workload.recorder().topicId(name).equals(topicId))
                .findFirst().orElseThrow();
        return new AssignedPartition(topicId, new TopicPartition(topic, index));
    }
}
