package dev.seedlog.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.storage.FencingToken;
import dev.seedlog.metadata.storage.StoreIdentity;
import dev.seedlog.metadata.storage.TopicTombstones;
import dev.seedlog.wire.metadata.ConfigRecord;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class StorageImageTest {
    private static final String URL = "/mnt/an archive";
    private static final FencingToken SEVEN = new FencingToken(7, -1);
    private static final FencingToken EIGHT = new FencingToken(8, 2);
    private static final StoreIdentity STAMPED = StoreIdentity.NONE.reserve(SEVEN).confirm(URL);

    @Test
    void theOwnStoreMatchesAfterEachStep() {
        StoreIdentity reserved = STAMPED.reserve(EIGHT);

        assertEquals(StoreIdentity.Match.UNCLAIMED, StoreIdentity.NONE.reserve(SEVEN).compare(URL, List.of(SEVEN)));
        assertEquals(StoreIdentity.Match.CURRENT, reserved.compare(URL, List.of(SEVEN)));
        assertEquals(StoreIdentity.Match.CURRENT, reserved.compare(URL, List.of(SEVEN, EIGHT)));
        assertEquals(StoreIdentity.Match.CURRENT, reserved.confirm(URL).compare(URL, List.of(SEVEN, EIGHT)));
    }

    @Test
    void copiesOfTheStoreAndOfTheClusterDoNotMatch() {
        assertEquals(StoreIdentity.Match.OTHER_URL, STAMPED.compare("/copy", List.of(SEVEN)));
        assertEquals(StoreIdentity.Match.STORE_BEHIND, STAMPED.compare(URL, List.of(new FencingToken(6, 1))));
        assertEquals(StoreIdentity.Match.CLUSTER_BEHIND, STAMPED.compare(URL, List.of(SEVEN, EIGHT)));
        assertEquals(StoreIdentity.Match.CLUSTER_BEHIND, STAMPED.compare(URL, List.of(SEVEN, new FencingToken(7, 5))));
    }

    @Test
    void aRecoveredClusterDoesNotMatchUntilItHasReservedAnotherToken() {
        StoreIdentity recovered = STAMPED.recovered();
        assertEquals(StoreIdentity.Match.RECOVERED, recovered.compare(URL, List.of(SEVEN)));
        assertEquals(StoreIdentity.Match.STORE_BEHIND, recovered.compare(URL, List.of()));
        assertEquals(StoreIdentity.Match.CURRENT,
                recovered.reserve(new FencingToken(9, 1)).compare(URL, List.of(SEVEN)));
        assertEquals(StoreIdentity.NONE, StoreIdentity.NONE.recovered());
    }

    @Test
    void ofTwoProposalsOnlyTheFirstIsAccepted() {
        StoreIdentity first = STAMPED.reserve(EIGHT);
        StoreIdentity second = STAMPED.reserve(new FencingToken(8, 3));

        assertTrue(STAMPED.canBecome(first) && first.canBecome(first.confirm(URL)));
        assertFalse(first.canBecome(second) || first.canBecome(second.confirm(URL)));
        assertFalse(STAMPED.canBecome(first.confirm(URL)) || STAMPED.canBecome(STAMPED.confirm("/copy")));
    }

    @Test
    void theOldestTombstoneIsEvicted() {
        TopicTombstones deleted = TopicTombstones.EMPTY;
        for (int i = 0; i <= TopicTombstones.MAX_COUNT; i++) {
            deleted = deleted.with(new Uuid(1, -i));
        }

        assertFalse(deleted.contains(new Uuid(1, 0)));
        assertEquals(TopicTombstones.MAX_COUNT, deleted.sequenceById().size());
    }

    @Test
    void theRecordsOfASnapshotRestoreItInAnyOrder() {
        StorageImage storage = StorageImage.EMPTY.with(STAMPED).withTurnOff(new TopicPartitionId(new Uuid(1, 1), 3), 9)
                .with(TopicTombstones.EMPTY.with(new Uuid(3, 3)).with(new Uuid(2, 2)));
        List<MetadataRecord> records = ImageSnapshot.records(MetadataImage.EMPTY.with(storage));
        Collections.reverse(records);

        StorageImage loaded = StorageImage.EMPTY;
        for (MetadataRecord record : records) {
            loaded = StorageRecords.apply(loaded, (ConfigRecord) record.value());
        }
        assertEquals(storage, loaded);
    }
}
