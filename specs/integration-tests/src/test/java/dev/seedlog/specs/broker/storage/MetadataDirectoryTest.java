package dev.seedlog.specs.broker.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.specs.broker.SingleNodeTest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetadataDirectoryTest extends SingleNodeTest {

    private static final String OTHER_DIRECTORY = "/other";

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("metadata.log.dir", OTHER_DIRECTORY);
    }

    @Test
    void theMetadataLogHasADirectoryOfItsOwn() {
        createTopic("t", 1);
        assertEquals(List.of("t-0"), logs("/data"));
        assertEquals(List.of("__cluster_metadata-0"), logs(OTHER_DIRECTORY));
    }

    @Test
    void aNodeWithItsMetadataInAnotherDirectoryDoesNotStart() {
        createTopic("t", 1);
        node.kill();
        node.config("metadata.log.dir", "/data");
        node.config("log.dirs", "/data," + OTHER_DIRECTORY);
        assertFalse(tryStartAgain());
        assertTrue(node.exitReason().startsWith("log directory /other contains the metadata log"),
                node.exitReason());
        assertEquals(List.of("t-0"), logs("/data"));
        node.retire();
    }

    @Test
    void anOnlyVoterWithANewMetadataDiskDoesNotFoundItsClusterAgain() {
        createTopic("t", 1);
        node.kill();
        node.disk().loseDirectory(OTHER_DIRECTORY);
        node.disk().provide(OTHER_DIRECTORY);
        assertFalse(tryStartAgain());
        assertTrue(node.exitReason().startsWith("the metadata directory /other has no metadata log"),
                node.exitReason());
        assertEquals(List.of("t-0"), logs("/data"));
        node.retire();
    }

    @Test
    void aDirectoryOfZooKeeperIsNamedAndKept() {
        createTopic("t", 1);
        node.kill();
        node.disk().loseDirectory(OTHER_DIRECTORY);
        node.disk().provide(OTHER_DIRECTORY);
        byte[] identity = "version=0\nbroker.id=1001\ncluster.id=old\n".getBytes(StandardCharsets.US_ASCII);
        node.disk().overwrite("/data/meta.properties", identity);
        assertFalse(tryStartAgain());
        assertTrue(node.exitReason().startsWith("log directory /data belongs to a Kafka broker with ZooKeeper"),
                node.exitReason());
        assertEquals(List.of("t-0"), logs("/data"));
        assertArrayEquals(identity, node.disk().content("/data/meta.properties"));
        node.retire();
    }

    private List<String> logs(String directory) {
        return node.disk().names(directory, true).stream().filter(name -> name.endsWith("-0")).toList();
    }
}
