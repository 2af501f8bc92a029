package dev.seedlog.controller.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.controller.budget.MetadataUsage;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.metadata.RegisterBrokerRecord;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.pcollections.TreePMap;

class ReplicaPlacerTest {
    private static final int FULL = 99;
    private static final int FULL_DISK = 98;

    private TreePMap<Integer, BrokerImage> brokers = TreePMap.empty();

    @Test
    void eachBrokerLeadsAsManyPartitionsAsAnyOther() {
        for (int id = 0; id < 6; id++) {
            add(id, "r" + id % 3, false);
        }
        int[] led = new int[6];
        place(60, 3).forEach(replicas -> led[replicas.getInt(0)]++);

        for (int count : led) {
            assertEquals(10, count);
        }
    }

    @Test
    void spreadsReplicasOverAllRacksFirst() {
        for (int id = 0; id < 9; id++) {
            add(id, "r" + id % 3, false);
        }
        for (IntList replicas : place(100, 3)) {
            TreeSet<Integer> racks = new TreeSet<>();
            replicas.forEach(id -> racks.add(id % 3));
            assertEquals(3, racks.size(), replicas.toString());
        }
    }

    @Test
    void aFencedBrokerNeverLeads() {
        add(0, null, false);
        add(1, null, true);
        add(2, null, true);
        for (IntList replicas : place(20, 3)) {
            assertEquals(0, replicas.getInt(0));
            assertEquals(new TreeSet<>(List.of(0, 1, 2)), new TreeSet<>(replicas));
        }
    }

    @Test
    void followersOfALeaderAreNotAlwaysTheSame() {
        for (int id = 0; id < 5; id++) {
            add(id, null, false);
        }
        TreeSet<Integer> followers = new TreeSet<>();
        for (IntList replicas : place(100, 2)) {
            if (replicas.getInt(0) == 0) {
                followers.add(replicas.getInt(1));
            }
        }
        assertEquals(4, followers.size());
    }

    @Test
    void tooFewBrokersAreRejected() {
        assertEquals(ErrorCode.INVALID_REPLICATION_FACTOR, rejected(1));
        add(0, null, true);
        assertEquals(ErrorCode.INVALID_REPLICATION_FACTOR, rejected(1));
        add(1, null, false);
        assertEquals(ErrorCode.INVALID_REPLICATION_FACTOR, rejected(3));
        assertEquals(ErrorCode.INVALID_REPLICATION_FACTOR, rejected(0));
        assertEquals(2, place(1, 2).get(0).size());
    }

    @Property(tries = 300)
    void replicasOfAPartitionAreOnDifferentBrokersAndALiveOneLeads(@ForAll long seed,
            @ForAll @IntRange(min = 1, max = 12) int count, @ForAll @IntRange(min = 1, max = 4) int racks) {
        SeededRandom random = new SeededRandom(seed);
        brokers = TreePMap.empty();
        for (int id = 0; id < count; id++) {
            add(id, "r" + random.nextInt(racks), id > 0 && random.nextInt(3) == 0);
        }
        int factor = 1 + random.nextInt(count);
        for (IntList replicas : place(40, factor)) {
            assertEquals(factor, new TreeSet<>(replicas).size(), replicas.toString());
            assertTrue(!brokers.get(replicas.getInt(0)).fenced(), replicas.toString());
        }
    }

    @Test
    void equalSeedsPlaceReplicasEqually() {
        for (int id = 0; id < 5; id++) {
            add(id, "r" + id % 2, false);
        }
        assertEquals(place(50, 3), place(50, 3));
    }

    @Test
    void aFullBrokerIsSkippedUnlessThatReducesRackDiversity() {
        add(0, "a", false);
        add(1, "a", false);
        add(FULL, "b", false);
        assertTrue(place(6, 1).stream().noneMatch(replicas -> replicas.contains(FULL)));
        assertTrue(place(6, 2).stream().allMatch(replicas -> replicas.contains(FULL)));
    }

    @Test
    void aFullDiskGetsReplicasOnlyIfThereAreTooFewOthers() {
        add(0, null, false);
        add(1, null, false);
        add(FULL_DISK, null, false);

        assertTrue(place(6, 2).stream().noneMatch(replicas -> replicas.contains(FULL_DISK)));
        assertTrue(place(6, 3).stream().allMatch(replicas -> replicas.contains(FULL_DISK)));
    }

    @Test
    void smallTopicsFillAnEmptyBrokerWithoutAllBeingLedByIt() {
        ReplicaCapacity headroom = headroom();
        for (int id = 0; id < 5; id++) {
            add(id, null, false);
        }
        for (int i = 0; i < 100; i++) {
            headroom.take(IntList.of(0, 1, 2, 3));
        }

        List<IntList> placed = IntStream.range(0, 30).mapToObj(topic -> place(1, 3, headroom).get(0)).toList();

        assertEquals(List.of(115L, 115L, 115L, 115L, 30L),
                IntStream.range(0, 5).mapToObj(headroom::replicasOf).toList());
        assertTrue(placed.stream().filter(replicas -> replicas.getInt(0) == 4).count() < 20);
    }

    @Test
    void aLargeTopicIsSpreadEvenlyRegardlessOfExistingLoad() {
        ReplicaCapacity headroom = headroom();
        for (int id = 0; id < 4; id++) {
            add(id, null, false);
        }
        for (int i = 0; i < 100; i++) {
            headroom.take(IntList.of(0, 1, 2));
        }

        place(41, 1, headroom);

        assertEquals(List.of(110L, 110L, 110L, 11L), IntStream.range(0, 4).mapToObj(headroom::replicasOf).toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 50})
    void theTopicsOfOneRequestShareReplicasAndLeadersEvenly(int partitions) {
        IntStream.range(0, 30).forEach(id -> add(id, "r" + id % 3, false));
        ReplicaCapacity headroom = headroom();
        ReplicaPlacer placer = placer(headroom);
        int[] led = new int[30];
        for (int placed = 0; placed < 10_500; placed += partitions) {
            placer.place(List.of(), partitions, 3).forEach(replicas -> led[replicas.getInt(0)]++);
        }
        for (int id = 0; id < 30; id++) {
            assertEquals(1_050, headroom.replicasOf(id), 5);
            assertEquals(350, led[id], 60);
        }
    }

    @Test
    void aBrokerThatFillsUpDuringARequestGetsNoMoreReplicas() {
        IntStream.range(0, 3).forEach(id -> add(id, null, false));
        var headroom = new ReplicaCapacity(broker -> broker == 0 ? 16 : 1_000, new MetadataUsage(), broker -> false);
        ReplicaPlacer placer = placer(headroom);
        placer.place(List.of(), 3, 2);
        placer.reserve(IntList.of(0, 1));
        placer.place(List.of(), 100, 2);
        assertEquals(15, headroom.replicasOf(0));
    }

    private ErrorCode rejected(int factor) {
        return assertThrows(RejectedException.class, () -> place(1, factor)).rejection().error();
    }

    private List<IntList> place(int partitions, int factor) {
        return place(partitions, factor, headroom());
    }

    private static ReplicaCapacity headroom() {
        return new ReplicaCapacity(broker -> broker == FULL ? 0 : Long.MAX_VALUE, new MetadataUsage(),
                broker -> broker == FULL_DISK);
    }

    private List<IntList> place(int partitions, int factor, ReplicaCapacity headroom) {
        return placer(headroom).place(List.of(), partitions, factor);
    }

    private ReplicaPlacer placer(ReplicaCapacity headroom) {
        MetadataImage empty = MetadataImage.EMPTY;
        var image = new MetadataImage(empty.features(), new ClusterImage(brokers, TreePMap.empty()), empty.topics(),
                empty.configs(), -1, empty.security(), empty.storage());
        return new ReplicaPlacer(image, headroom, new SeededRandom(7 + headroom.replicasOf(1)));
    }

    private void add(int id, String rack, boolean fenced) {
        brokers = brokers.plus(id, new BrokerImage(
                RegisterBrokerRecord.builder().brokerId(id).rack(rack).fenced(fenced).build()));
    }
}
