package dev.seedlog.specs.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.simworld.SimDisk;
import dev.seedlog.specs.broker.BrokerTest;
import dev.seedlog.specs.broker.SimNodeWorld;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MetadataDirectoryTest extends BrokerTest {

    private final Map<String, String> settings =
            new TreeMap<>(Map.of("metadata.log.dir", SimNodeWorld.OTHER_DIRECTORY));

    @Override
    protected Map<String, String> config() {
        return settings;
    }

    @Test
    void theMetadataLogHasADirectoryOfItsOwn() {
        createTopic("t", 1);
        assertEquals(List.of("t-0"), logs("/data"));
        assertEquals(List.of("__cluster_metadata-0"), logs(SimNodeWorld.OTHER_DIRECTORY));
    }

    @Test
    void aNodeWithItsMetadataInAnotherDirectoryDoesNotStart() {
        createTopic("t", 1);
        node().kill();
        settings.put("metadata.log.dir", "/data");
        settings.put("log.dirs", "/data," + SimNodeWorld.OTHER_DIRECTORY);
        assertFalse(mayStartAgain());
        assertTrue(node().fatalReason().startsWith("log directory /other contains the metadata log"),
                node().fatalReason());
        assertEquals(List.of("t-0"), logs("/data"));
    }

    @Test
    void anOnlyVoterWithANewMetadataDiskDoesNotFoundItsClusterAgain() {
        createTopic("t", 1);
        node().kill();
        disk().loseDirectory(SimNodeWorld.OTHER_DIRECTORY);
        disk().provide(SimNodeWorld.OTHER_DIRECTORY);
        assertFalse(mayStartAgain());
        assertTrue(node().fatalReason().startsWith("the metadata directory /other has no metadata log"),
                node().fatalReason());
        assertEquals(List.of("t-0"), logs("/data"));
    }

    private SimDisk disk() {
        return ((SimNodeWorld.Node) node()).process().disk();
    }

    private List<String> logs(String directory) {
        return disk().names(directory, true).stream().filter(name -> name.endsWith("-0")).toList();
    }
}
