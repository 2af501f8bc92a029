package dev.seedlog.sim.tier;

import static dev.seedlog.sim.tier.TieredTopic.LOCATION;
import static dev.seedlog.sim.tier.TieredTopic.NAME;
import static dev.seedlog.sim.tier.TieredTopic.PARTITION;
import static dev.seedlog.sim.tier.TieredTopic.forEachBatch;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.fault.file.FileFault;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.SegmentName;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.FetchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The sweep of single faults for the object store: each fault of each object, while the brokers run, or after they were
 * stopped or killed. Then the leader changes, a replica is added, and records are written.
 */
@Tag("slow")
class BadObjectSweepTest {
    private static final int RECORDS = 45;
    /** The replicas have deleted the segments below this offset, and keep the others. */
    private static final long LOCAL_START = 20;

    /** The state of the brokers when the object is corrupted. */
    enum State {
        RUNNING, STOPPED, KILLED
    }

    /** A cluster with objects of each kind. {@code earlier} gets the former manifest. */
    private static TieredTopic prepare(Map<String, byte[]> earlier) {
        TieredTopic t = TieredTopic.cluster(3).create(new int[] {1, 2}, "local.retention.bytes", "2100");
        t.produce(15).awaitUploaded(10);
        earlier.put(t.url(BucketLayout.MANIFEST), t.manifest().encode());
        return t.produce(RECORDS - 15).awaitUploaded(40).awaitLocalStart(LOCAL_START);
    }

    /** The faults of a segment's later batches are like those of its first one. */
    static Stream<Arguments> cases() {
        List<Arguments> cases = new ArrayList<>();
        Map<String, byte[]> earlier = new TreeMap<>();
        try (var t = prepare(earlier)) {
            for (String url : t.store.urls(LOCATION)) {
                Set<String> titles = new TreeSet<>();
                // The layout of an index in the store is not that of an offset index.
                for (FileFault fault : FileFault.allOf(url.replace(".index", ""), t.store.read(url),
                        earlier.containsKey(url))) {
                    if (fault.kind() != FileFault.Kind.BAD_SECTOR && titles.add(fault.title())) {
                        Stream.of(State.values()).forEach(state -> cases.add(Arguments.of(url, fault, state)));
                    }
                }
            }
        }
        return cases.stream();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void oneBadObjectCostsAtMostItsOwnSegment(String url, FileFault fault, State state) {
        Map<String, byte[]> earlier = new TreeMap<>();
        try (var t = prepare(earlier)) {
            t.cluster.allowCorruptObjects(NAME);
            if (state != State.RUNNING) {
                t.cluster.brokers().forEach(state == State.STOPPED ? SimulatedNode::stop : SimulatedNode::kill);
            }
            byte[] original = t.store.read(url);
            fault.inject(t.store, url, earlier.get(url));
            t.cluster.brokers().stream().filter(broker -> !broker.isRunning()).forEach(SimulatedNode::start);
            t.cluster.awaitServing();
            t.runFor(7_000);
            SegmentName segment = SegmentName.ofKey(url);
            if (url.endsWith("/" + BucketLayout.CLUSTER) && t.health("StoreCheckFailing") > 0) {
                // The cluster claim is corrupt. Nothing is written until an operator corrects that.
                t.expectReadsFrom(0);
                t.store.write(url, original);
            } else if (url.contains("/" + BucketLayout.FENCING_TOKENS) && t.health("StoreCheckFailing") > 0) {
                t.adopt();
            }
            assertTrue(t.cluster.call(PlacementCalls.reassign(PARTITION, List.of(3))).isOk());
            t.cluster.awaitLeader(NAME, 0, 3);
            t.produce(30).awaitUploaded(70).runFor(7_000);
            boolean isRepairable = segment == null || fault.kind() == FileFault.Kind.READ_ERROR
                    || segment.baseOffset() >= LOCAL_START || url.endsWith(BucketLayout.VERIFIED_SUFFIX);
            if (!isRepairable) {
                expectAnErrorOrTheRecord(t, segment);
                t.expectReadsFrom(segment.endOffset());
                t.store.write(url, original);
            }
            t.expectReadsFrom(0);
        }
    }

    /** The records before the segment are served, and no wrong one of the segment itself. */
    private static void expectAnErrorOrTheRecord(TieredTopic t, SegmentName segment) {
        for (long offset = 0; offset < segment.endOffset(); offset += 2) {
            FetchResponse.PartitionData data = t.fetch(t.leader(), offset);
            assertTrue(data.records().sizeBytes() > 0
                    || offset >= segment.baseOffset() && data.errorCode() == ErrorCode.CORRUPT_MESSAGE.code());
            forEachBatch(data, batch -> assertEquals(t.acknowledged.get(batch.baseOffset()), batch.maxTimestamp()));
        }
    }
}
