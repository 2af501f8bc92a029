package dev.seedlog.sim.share;

import static dev.seedlog.share.AcknowledgeType.ACCEPT;
import static dev.seedlog.share.AcknowledgeType.REJECT;
import static dev.seedlog.share.AcknowledgeType.RELEASE;
import static dev.seedlog.share.AcknowledgeType.RENEW;
import static dev.seedlog.sim.share.Worker.batch;
import static dev.seedlog.wire.ErrorCode.INVALID_RECORD_STATE;
import static dev.seedlog.wire.ErrorCode.INVALID_REQUEST;
import static dev.seedlog.wire.ErrorCode.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.share.AcknowledgeType;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ShareFetchRequest;
import dev.seedlog.wire.message.ShareFetchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Locks, acknowledgements and delivery counts at the leader of a share partition. */
class DeliveryTest {

    private static final String METRIC = "kafka.server:type=ShareGroupMetrics,name=";
    private static final String PARTITION_METRIC = "kafka.server:type=SharePartitionMetrics,name=";
    private static final String OF_PARTITION = ",group=workers,topic=jobs,partition=0";
    private static final String TOPIC_METRIC = "kafka.server:type=BrokerTopicMetrics,name=";

    @AutoClose
    private WorkQueue q;

    @Test
    void membersShareAPartitionAndFinishInAnyOrder() {
        q = WorkQueue.simple().produce(4, 4, 4);
        Worker a = q.worker("a").with(request -> request.maxRecords(3));
        Worker b = q.worker("b").exactly(3);

        assertEquals("0-3", a.fetch());
        assertEquals("4-6", b.fetch());
        assertEquals(List.of(4L), b.batches());
        assertEquals("7-11", a.fetch());
        assertEquals(List.of(4L, 8L), a.batches());
        assertEquals(NONE, b.acknowledge(batch(4, 6, ACCEPT, RELEASE, REJECT)));
        assertEquals(List.of("0 lag 10"), q.offsets());
        assertEquals(List.of(12.0, 5.0, 10.0), Stream.of("InFlightMessageCount", "InFlightBatchCount", "Lag")
                .map(name -> q.leader().metric(PARTITION_METRIC + name + OF_PARTITION))
                .toList());

        assertEquals("5#2", a.beginFetch(batch(0, 3, ACCEPT), batch(7, 11, ACCEPT)).receive());
        assertEquals(List.of("5 lag 1"), q.offsets());
        assertEquals(NONE, a.close(batch(5, 5, ACCEPT)));
        assertEquals(List.of("12 lag 0"), q.offsets());
        assertEquals(List.of(11.0, 1.0, 1.0), Stream.of("Accept", "Release", "Reject")
                .map(type -> q.leader().metric(METRIC + "RecordAcknowledgementsPerSec,ackType=" + type)).toList());
        assertEquals(1, q.leader().metric(METRIC + "PartitionLoadTimeMs"));
        assertEquals(4, q.leader().metric(TOPIC_METRIC + "TotalShareFetchRequestsPerSec"));
    }

    @Test
    void aWaitingFetchGetsNewAndReleasedRecords() {
        q = WorkQueue.simple();
        Worker a = q.worker("a").beginFetch();
        Worker b = q.worker("b").beginFetch();
        q.pass(500).produce(2).pass(100);
        assertNotEquals(a.hasResponse(), b.hasResponse());
        Worker first = a.hasResponse() ? a : b;
        Worker second = first == a ? b : a;

        assertEquals("0-1", first.receive());
        assertEquals(NONE, first.release(1, 1));
        assertEquals("1#2", second.receive());
    }

    @Test
    void aLockExpiresUnlessItIsRenewed() {
        q = WorkQueue.simple("group.share.record.lock.duration.ms", "20000").produce(2);
        Worker a = q.worker("a");
        Worker b = q.worker("b").with(request -> request.maxWaitMs(100));
        assertEquals("0-1", a.fetch());
        assertEquals(20_000, a.lastResponse().acquisitionLockTimeoutMs());

        q.pass(19_000);
        assertEquals(NONE, a.renew(0, 0));
        assertEquals("", b.fetch());
        q.pass(1_500);
        assertEquals("1#2", b.fetch());
        assertEquals(INVALID_RECORD_STATE, a.accept(1, 1));
        assertEquals(1, q.leader().metric(METRIC + "AcquisitionLockTimeoutPerSec"));
        assertEquals(1, q.leader().metric(METRIC + "RecordAcknowledgementsPerSec,ackType=Renew"));
        assertEquals(1, q.leader().metric(PARTITION_METRIC + "ExpiredLockCount" + OF_PARTITION));
        q.configure("share.renew.acknowledge.enable", "false");
        assertEquals(INVALID_RECORD_STATE, a.renew(0, 0));
        assertEquals(NONE, a.accept(0, 0));
    }

    @Test
    void invalidAcknowledgementsChangeNothing() {
        q = WorkQueue.simple().produce(5, 5);
        Worker a = q.worker("a").exactly(5);
        Worker b = q.worker("b").exactly(5);
        assertEquals("0-4 5-9", a.fetch() + " " + b.fetch());

        assertEquals(INVALID_RECORD_STATE, a.accept(3, 5));
        assertEquals(INVALID_RECORD_STATE, a.acknowledge(batch(0, 2, ACCEPT), batch(2, 3, ACCEPT)));
        assertEquals(INVALID_REQUEST, a.acknowledge(batch(0, 2, ACCEPT), batch(1, 3, ACCEPT)));
        assertEquals(INVALID_REQUEST, a.acknowledge(batch(0, 2, ACCEPT, ACCEPT)));
        assertEquals(INVALID_REQUEST, a.acknowledge(batch(0, 2)));
        assertEquals(INVALID_REQUEST, a.accept(3, 2));
        assertEquals(INVALID_REQUEST, b.accept(5, Long.MAX_VALUE));
        assertEquals("INVALID_REQUEST",
                a.with(request -> request.maxWaitMs(0)).beginFetch(batch(0, 0, RENEW)).receive());
        assertEquals(List.of("0 lag 10"), q.offsets());

        assertEquals(NONE, b.accept(5, 9));
        assertEquals(INVALID_RECORD_STATE, b.accept(5, 9));
        assertEquals(NONE, a.accept(0, 4));
        assertEquals(NONE, b.reject(0, 9), "below the start offset, nothing has an effect");
        assertEquals(7, q.leader().metric(TOPIC_METRIC + "TotalShareAcknowledgementRequestsPerSec"));
        assertEquals(4, q.leader().metric(TOPIC_METRIC + "FailedShareAcknowledgementRequestsPerSec"));
    }

    @Test
    void oneSlowRecordStopsThePartitionAtTheLimitOfLocks() {
        q = WorkQueue.simple("group.share.partition.max.record.locks", "100").produce(60, 60, 60);
        Worker a = q.worker("a");
        assertEquals("0-119", a.fetch());

        assertEquals("", a.beginFetch(batch(1, 119, ACCEPT)).receive());
        assertEquals("120-179", a.beginFetch(batch(0, 0, ACCEPT)).receive());
    }

    @Test
    void aGroupSetsItsOwnLimitsWithinThoseOfTheBroker() {
        q = WorkQueue.simple("group.share.min.record.lock.duration.ms", "1000",
                "group.share.max.record.lock.duration.ms", "31000", "group.share.min.delivery.count.limit", "3",
                "group.share.max.delivery.count.limit", "6", "group.share.min.partition.max.record.locks", "110",
                "group.share.max.partition.max.record.locks", "2001").produce(110, 1);
        Map.of("share.record.lock.duration.ms", List.of("31001"), "share.delivery.count.limit", List.of("2", "7"),
                "share.partition.max.record.locks", List.of("109", "2002"), "share.auto.offset.reset",
                List.of("none", "by_duration:-PT1S"), "errors.deadletterqueue.topic.name", List.of("__letters"))
                .forEach((key, values) -> values.forEach(
                        value -> assertEquals(ErrorCode.INVALID_CONFIG, q.tryConfigure(key, value), key)));
        q.configure("share.record.lock.duration.ms", "1000", "share.delivery.count.limit", "3",
                "share.partition.max.record.locks", "110");
        Worker a = q.worker("a");

        assertEquals("0-109", a.fetch());
        assertEquals("0-109#2", a.fetch());
        assertEquals("0#3", a.fetch());
        q.pass(1_100);
        assertEquals(List.of("1 lag 110"), q.offsets());
    }

    @Test
    void aPoisonRecordIsIsolatedAndItsNeighboursSurvive() {
        q = WorkQueue.simple("group.share.delivery.count.limit", "6").produce(8);
        List<String> deliveries = new ArrayList<>();
        for (int attempt = 0; attempt < 6; attempt++) {
            Worker dying = q.worker("attempt-" + attempt);
            deliveries.add(dying.fetch());
            dying.crash();
        }

        assertEquals(List.of("0-7", "0-7#2", "0-7#3", "0-3#4", "0-1#5", "0#6"), deliveries);
        assertEquals(List.of("1 lag 7"), q.offsets());
        assertEquals("1#6", q.worker("next").fetch());
    }

    @Test
    void nonAdjacentRecordsAreRedeliveredTogether() {
        assertEquals("0#4 2#4 4#4 6#4", releaseEvenOffsetsThreeTimes().fetch());
    }

    @Test
    void nonAdjacentRecordsAreRedeliveredTogetherAfterAReload() {
        releaseEvenOffsetsThreeTimes().crash();
        assertEquals("0#4 2#4 4#4 6#4", q.worker("b").fetch());
    }

    private Worker releaseEvenOffsetsThreeTimes() {
        q = WorkQueue.simple().produce(16);
        Worker a = q.worker("a");
        for (int delivery = 1; delivery <= 3; delivery++) {
            a.fetch();
            for (int offset = 0; offset < 16; offset += delivery == 1 ? 1 : 2) {
                assertEquals(NONE, offset % 2 == 0 ? a.release(offset, offset) : a.accept(offset, offset));
            }
        }
        return a;
    }

    @Test
    void readCommittedSkipsAbortedRecordsAndWaitsForOpenTransactions() {
        q = WorkQueue.simple().configure("share.isolation.level", "read_committed").produce(2);
        Consumer<Boolean> aborted = q.produceInTransaction("first", 3);
        Consumer<Boolean> committed = q.produceInTransaction("second", 2);
        Worker a = q.worker("a");
        assertEquals("0-1", a.fetch());

        aborted.accept(false);
        assertEquals("", a.fetch());
        committed.accept(true);
        assertEquals("5-6", a.fetch());
        assertEquals(NONE, a.acknowledge(batch(0, 1, ACCEPT), batch(5, 6, ACCEPT)));
        assertEquals(List.of("9 lag 0"), q.offsets());
    }

    @Test
    void recordsThatCompactionHasRemovedAreSkipped() {
        q = WorkQueue.cluster(1, "log.cleaner.backoff.ms", "100").create(1, "cleanup.policy", "compact",
                "internal.segment.bytes", "300", "min.cleanable.dirty.ratio", "0.01").startAt(0)
                .produce(10, 10, 10, 10);
        q.pass(5_000);
        Worker a = q.worker("a");

        assertEquals("20-29", a.fetch());
        assertEquals("30-39", a.beginFetch(batch(20, 29, ACCEPT)).receive());
        assertEquals(List.of("30 lag 10"), q.offsets());
    }

    @Test
    void aCorruptHeaderSkipsNoRecord() {
        q = WorkQueue.simple().produce(2);
        String segment = q.leader().logDirs().get(0) + "/jobs-0/00000000000000000000.log";
        long attributesPosition = q.leader().disk().size(segment) + 22;
        q.produce(2);
        int controlBit = 0x20;
        Runnable repair = q.leader().disk().media().rot(segment, attributesPosition, controlBit);
        q.cluster.allowDataLoss().allowUnavailable(WorkQueue.TOPIC);
        Worker a = q.worker("a");

        assertEquals("0-1", a.fetch());
        assertEquals("KAFKA_STORAGE_ERROR", a.beginFetch(batch(0, 1, ACCEPT)).receive());
        assertEquals(List.of("2 lag 2"), q.offsets());
        assertEquals(1, q.leader().metric(TOPIC_METRIC + "FailedShareFetchRequestsPerSec"));
        repair.run();
    }

    @Test
    void recordsInTheObjectStoreAreDelivered() {
        createWithRemoteRecords();
        Worker a = q.worker("a").exactly(6);

        assertEquals("0-5 6-9 10-15", a.fetch() + " " + a.fetch() + " " + a.fetch());
    }

    @Test
    void membersThatWaitForAColdReadDoNotWakeEachOther() {
        createWithRemoteRecords();
        List<Worker> workers = IntStream.range(0, 12).mapToObj(number -> q.worker("w" + number).exactly(1)).toList();

        workers.forEach(Worker::beginFetch);
        assertEquals(IntStream.range(0, 12).boxed().toList(),
                workers.stream().map(Worker::receive).map(Integer::valueOf).sorted().toList());
    }

    /** Of 30 records, the first 20 are only in the object store. */
    private void createWithRemoteRecords() {
        q = WorkQueue
                .cluster(1, "seedlog.remote.storage.url", "s3://bucket", "remote.log.manager.task.interval.ms", "200")
                .create(1, "remote.storage.enable", "true", "internal.segment.bytes", "300", "local.retention.bytes",
                        "1")
                .startAt(-1).configure("share.auto.offset.reset", "earliest").produce(10, 10, 10);
        q.cluster.awaitUntil(() -> q.cluster.call(RecordCalls.offset(new TopicPartition(WorkQueue.TOPIC, 0), -4))
                .value() == 20);
    }

    @Test
    void theStateOfAHugeBatchFitsIntoTheStateTopic() {
        q = WorkQueue.cluster(1).create(1, "max.message.bytes", "2000000").startAt(0).produce(60_000);
        Worker a = q.worker("a");
        int last = Integer.parseInt(a.fetch().split("-")[1]);

        assertEquals(NONE, a.acknowledge(batch(0, last, IntStream.rangeClosed(0, last)
                .mapToObj(offset -> offset % 2 == 0 ? RELEASE : ACCEPT).toArray(AcknowledgeType[]::new))));
        assertEquals("0#2", a.exactly(1).fetch());
    }

    @Test
    void theLargestOffsetsAndPartitionsAreHarmless() {
        q = WorkQueue.simple().produce(1);
        Worker a = q.worker("a");
        assertEquals("0", a.fetch());
        assertEquals(INVALID_REQUEST, a.accept(0, Long.MAX_VALUE));
        assertEquals(INVALID_REQUEST, a.acknowledge(batch(Long.MAX_VALUE, Long.MAX_VALUE, ACCEPT, RELEASE)));
        assertEquals(NONE, a.close());

        var partitions = IntStream.of(Integer.MIN_VALUE, -1, Integer.MAX_VALUE)
                .mapToObj(index -> ShareFetchRequest.FetchPartition.builder().partitionIndex(index).build()).toList();
        var topic = ShareFetchRequest.FetchTopic.builder().topicId(q.id()).partitions(partitions).build();
        q.leader().call(Api.SHARE_FETCH, 2, ShareFetchRequest.builder().groupId(WorkQueue.GROUP).memberId("b")
                .maxRecords(1).topics(List.of(topic)).build(), ShareFetchResponse::read).responses().get(0).partitions()
                .forEach(each -> assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(), each.errorCode()));
        assertEquals("", q.startAt(Long.MAX_VALUE).worker("c").fetch());
        assertEquals(List.of(Long.MAX_VALUE + " lag 0"), q.offsets());
    }

    @Test
    void aNewGroupBeginsAtTheEndOrAtAnAge() {
        q = WorkQueue.cluster(1).create(1).produce(2).pass(60_000).produce(3).startAt(-1);
        Worker latest = q.worker("a");
        assertEquals("", latest.fetch());
        assertEquals(List.of("5 lag 0"), q.offsets(), "the next leader must not look for the end again");
        latest.close();

        q.configure("share.auto.offset.reset", "by_duration:PT30S").startAt(-1);
        assertEquals("2-4", q.worker("b").fetch());
    }

    @Test
    void theLimitsOfAFetchHoldForAllShardsTogether() {
        q = WorkQueue.cluster(1).create(12).startAt(0);
        IntStream.range(0, 12).forEach(partition -> q.produceTo(partition, 5));
        Worker a = q.worker("a").exactly(7);
        Worker small = q.worker("b").with(request -> request.maxBytes(1));
        assertEquals(1, small.fetch().split(" ").length);

        int total = 0;
        do {
            a.fetch();
            int count = a.lastResponse().responses().stream().flatMap(topic -> topic.partitions().stream())
                    .flatMap(partition -> partition.acquiredRecords().stream())
                    .mapToInt(range -> (int) (range.lastOffset() - range.firstOffset() + 1)).sum();
            assertTrue(count > 0 && count <= 7, () -> a.lastResponse().toString());
            total += count;
        } while (total < 55);
        assertEquals("", a.fetch());
    }

    @Test
    void nothingIsLockedWhileAFetchWaitsForMinBytes() {
        q = WorkQueue.cluster(1).create(8).startAt(0);
        Worker a = q.worker("a").with(request -> request.minBytes(300).maxWaitMs(10_000)).beginFetch();
        q.produceTo(1, 1);
        q.produceTo(2, 1);
        q.pass(1_000);
        assertFalse(a.hasResponse());

        IntStream.range(3, 6).forEach(partition -> q.produceTo(partition, 1));
        q.pass(100);
        assertTrue(a.hasResponse());
        assertTrue(a.receive().startsWith("1:0 2:0 3:0 4:0"));
        q.produceTo(7, 1);
        assertTrue(a.fetch().endsWith("7:0"), "the end of the wait returns less");
    }
}
