package dev.seedlog.node.startup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.base.config.node.StandaloneDefaults;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The limits that follow from the resources of the process. */
class NodeLimitsTest {
    private static final long MEMORY_BYTES = 1L << 30;

    private static NodeLimits limits(int descriptors, String... settings) {
        List<ConfigEntry> entries = new ArrayList<>(StandaloneDefaults.entries());
        for (int i = 0; i < settings.length; i += 2) {
            entries.add(new ConfigEntry(settings[i], settings[i + 1], "test"));
        }
        return new NodeLimits(NodeConfig.of(Config.of(entries)), MEMORY_BYTES, descriptors);
    }

    @Test
    void shardsAndDirectoriesShareTheOpenFiles() {
        assertEquals(50,
                limits(1_024, "seedlog.log.open.files", "200", "log.dirs", "/x,/y").ofDirectory(2).files()
                        .maxIdleFiles());
        assertEquals(640, limits(1_024).ofDirectory(1).files().descriptors());
    }

    @Test
    void theActiveSegmentsOfNineInTenReplicasStayOpen() {
        assertEquals(12_500, limits(20_000).replicas());
        assertTrue(4 * limits(20_000).ofDirectory(4).files().maxIdleFiles() >= 11_250);
    }

    @Test
    void connectionsGetAThirdOfTheDescriptorsOrWhatLogFilesLeave() {
        assertEquals(5_469, limits(20_000).connections(ProcessRole.BROKER));
        assertEquals(14_657, limits(20_000, "seedlog.log.open.files", "1000").connections(ProcessRole.BROKER));
    }

    @Test
    void logsAndConnectionsFitIntoTheDescriptors() {
        for (int descriptors : new int[] {256, 1_024, 100_000, 1 << 20, Integer.MAX_VALUE}) {
            NodeLimits limits = limits(descriptors);
            assertTrue(limits.ofDirectory(1).files().descriptors() + limits.connections(ProcessRole.BROKER)
                    + limits.connections(ProcessRole.CONTROLLER) < descriptors);
            assertTrue(limits.connections(ProcessRole.CONTROLLER) > 0);
        }
    }
}
