package dev.seedlog.metadata.feature;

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
        assertEquals(
                Map.of(ELR, (short) 1, "share.version", (short) 2, "streams.version", (short) 1, "group.version",
                        (short) 1, "transaction.version",
                        (short) 2),
                ClusterFeatures.LATEST.levels());
    }

    @Test
    void anEarlierReleaseHasNewerFeaturesOnlyIfSet() {
        ClusterFeatures before = ClusterFeatures.byDefault(MetadataVersion.parse("4.0"));

        assertEquals(Map.of("group.version", (short) 1, "transaction.version", (short) 2), before.levels());
        assertEquals((short) 1, ClusterFeatures.byDefault(MetadataVersion.parse("4.3")).levels().get("share.version"));
        assertTrue(ClusterFeatures.byDefault(MetadataVersion.parse("3.9")).levels().isEmpty());
        assertEquals((short) 1, ClusterFeatures.of("4.0", List.of(ELR + "=1"), false).levels().get(ELR));
    }

    @Test
    void aPatchReleaseOrALevelNamesTheMetadataVersion() {
        ClusterFeatures expected = ClusterFeatures.byDefault(MetadataVersion.V3_9_IV0);

        assertEquals(expected, ClusterFeatures.of("3.9.1", List.of("kraft.version=0"), false));
        assertEquals(expected, ClusterFeatures.of(null, List.of("metadata.version=21", "kraft.version=1"), true));
    }

    @Test
    void aLevelOfZeroDisablesAFeature() {
        List<String> settings =
                List.of(ELR + "=0", "transaction.version=0", "group.version=0", "streams.version=0", "share.version=0");

        assertTrue(ClusterFeatures.of(null, settings, false).levels().isEmpty());
    }

    @Test
    void rejectsInvalidFeatureLevels() {
        assertRejected("4.3", ELR, "is not a feature and its level");
        assertRejected("4.3", ELR + "=x", "is not a level");
        assertRejected("4.3", ELR + "=2", "the supported levels are 0 to 1");
        assertRejected("4.3", "share.version=3", "the supported levels are 0 to 2");
        assertRejected("4.3", "transactions.version=0", "the features are");
        assertRejected("4.3", "metadata.version=7", "specify either a release version or metadata.version");
        assertRejected("4.3", "kraft.version=1", "the level is 0 with controller.quorum.voters");
        assertRejected("3.9", ELR + "=1", "it needs metadata.version 4.0-IV1 or later, and this is 3.9-IV0");
    }

    private static void assertRejected(String release, String setting, String why) {
        String message = assertThrows(IllegalArgumentException.class,
                () -> ClusterFeatures.of(release, List.of(setting), false)).getMessage();
        assertTrue(message.contains(why), message);
    }
}
