package dev.seedlog.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterFeaturesTest {

    private static final String ELR = "eligible.leader.replicas.version";

    @Test
    void aNewClusterHasTheFeaturesOfItsRelease() {
        assertEquals(MetadataVersion.LATEST, ClusterFeatures.LATEST.version());
        assertEquals(Map.of(ELR, (short) 1, "transaction.version", (short) 2), ClusterFeatures.LATEST.levels());
    }

    @Test
    void anEarlierReleaseHasNewerFeaturesOnlyIfSet() {
        ClusterFeatures before = ClusterFeatures.byDefault(MetadataVersion.parse("4.0"));

        assertEquals(Map.of("transaction.version", (short) 2), before.levels());
        assertTrue(ClusterFeatures.byDefault(MetadataVersion.parse("3.9")).levels().isEmpty());
        assertEquals((short) 1, before.with(List.of(ELR + "=1")).levels().get(ELR));
    }

    @Test
    void aLevelOfZeroDisablesAFeature() {
        assertTrue(ClusterFeatures.LATEST.with(List.of(ELR + "=0", "transaction.version=0")).levels().isEmpty());
    }

    @Test
    void rejectsInvalidFeatureLevels() {
        assertRejected(ClusterFeatures.LATEST, ELR, "is not a feature and its level");
        assertRejected(ClusterFeatures.LATEST, ELR + "=x", "is not a level");
        assertRejected(ClusterFeatures.LATEST, ELR + "=2", "supported are levels 0 to 1");
        assertRejected(ClusterFeatures.LATEST, "group.version=1", "supported are levels 0 to 0");
        assertRejected(ClusterFeatures.LATEST, "metadata.version=7", "the release version decides that");
        assertRejected(ClusterFeatures.LATEST, "kraft.version=1", "how the voters are given decides that");
        assertRejected(ClusterFeatures.byDefault(MetadataVersion.V3_9_IV0), ELR + "=1",
                "it needs metadata.version 4.0-IV1 or later, and this is 3.9-IV0");
    }

    private static void assertRejected(ClusterFeatures features, String setting, String why) {
        String message = assertThrows(IllegalArgumentException.class, () -> features.with(List.of(setting)))
                .getMessage();
        assertTrue(message.contains(why), message);
    }
}
