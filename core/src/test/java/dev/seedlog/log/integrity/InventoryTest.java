package dev.seedlog.log.integrity;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.GoldenFile;
import dev.seedlog.base.GoldenSamples;
import dev.seedlog.log.segment.SegmentSummary;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pins the format of the segment inventory. */
class InventoryTest {

    @Test
    void theInventoryMatchesItsGoldenFile() {
        var sealed = new Inventory.Listed(4, new SegmentSummary(5, 6, 7, 8, 9, 10, 11));
        var inventory = new Inventory(1, -1, 2, 0, 0, 0, -1, 3, List.of(sealed, new Inventory.Listed(12, null)));
        byte[] golden = GoldenFile.assertMatches("sidecar-segment-inventory-v1.txt", inventory.encode());
        assertEquals(inventory, Inventory.decode("path", golden));
    }

    @Test
    void theOptionalKeysMatchTheirGoldenFile() {
        var sealed = new Inventory.Listed(12, new SegmentSummary(5, 6, 7, 8, 9, 10, 11));
        var inventory = new Inventory(10, 2, 30, 20, 15, 40, 5, 3, List.of(sealed));
        GoldenSamples.assertUseEveryField(inventory);

        byte[] golden = GoldenFile.assertMatches("sidecar-segment-inventory-v1-all-keys.txt", inventory.encode());
        assertEquals(inventory, Inventory.decode("path", golden));
    }
}
