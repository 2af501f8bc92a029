package dev.seedlog.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.metadata.ClusterMinIsr.Origin;
import dev.seedlog.metadata.feature.SupportedFeatures;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterMinIsrTest {

    /** Other releases read these entries, so they must not change. */
    @ParameterizedTest
    @CsvSource({"UNSET, 1, v1:unset:1", "FILES, 2, v1:files:2", "OPERATOR, 3, v1:operator:3"})
    void theValueIsStoredWhereKafkaReadsIt(Origin origin, String value, String entry) {
        ConfigsImage configs = stored(new ClusterMinIsr(origin, value));

        assertEquals(Map.of("min.insync.replicas", value), configs.of(ConfigResource.ALL_BROKERS));
        assertEquals(Map.of("seedlog.min.isr.origin", entry), configs.of(ConfigResource.broker(-3)));
        assertEquals(new ClusterMinIsr(origin, value), ClusterMinIsr.of(configs));
    }

    @Test
    void aValueThatAnotherControllerHasChangedIsNoLongerUnset() {
        ConfigsImage changed =
                stored(ClusterMinIsr.ofFiles(MinIsr.UNSET)).with(ConfigResource.ALL_BROKERS, ClusterMinIsr.KEY, "3");

        assertEquals(new ClusterMinIsr(Origin.UNKNOWN, "3"), ClusterMinIsr.of(changed));
    }

    @Test
    void anOlderClusterKeepsItsValue() {
        ClusterMinIsr older =
                ClusterMinIsr.of(ConfigsImage.EMPTY.with(ConfigResource.ALL_BROKERS, ClusterMinIsr.KEY, "1"));

        assertFalse(older.followsFiles());
        assertTrue(older.mayBeInheritedDefault());
    }

    private static ConfigsImage stored(ClusterMinIsr minIsr) {
        return ImageSnapshot.image(minIsr.toRecords(), SupportedFeatures.CURRENT).configs();
    }
}
