package dev.seedlog.specs.release;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.NodeImplementation;
import dev.seedlog.sim.driver.ProcessCluster;
import dev.seedlog.sim.driver.ProcessNode;
import dev.seedlog.specs.release.StoredData.Ending;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lets a release write the {@link StoredData} in {@code specs/releases}. Only {@code ci/build/add-release.sh} runs this
 * class, because its name does not end in {@code Test}.
 */
class StoredDataWriter {

    private static final Path ROOT = StoredData.ORIGINAL_ROOT;

    private final String release = System.getProperty("seedlog.release");
    private final NodeImplementation implementation =
            NodeImplementation.seedlog(Path.of(System.getProperty("seedlog.release.launcher")));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path work;

    @Test
    void write() throws IOException {
        // Fails if the folder exists, so that nothing else gets into the archives.
        Files.createDirectory(ROOT);
        Path origin = ROOT.resolve(StoredData.ORIGIN);
        try (ProcessCluster lost = ClusterDriver.processes(work.resolve("lost"), implementation)
                .configs(StoredData.settings(work.resolve("lost")))
                .config("seedlog.remote.storage.url", origin.toString()).start(); var state = new SampleState(lost)) {
            state.writeTieredTopic("lost");
        }
        try (ProcessCluster cluster = ClusterDriver.processes(work, implementation).dynamicVoters()
                .roles("broker,controller", "broker").configs(StoredData.settings(ROOT))
                .nodeConfig(2, "log.dirs", work.resolve("other-broker").toString()).start()) {
            try (var state = new SampleState(cluster)) {
                state.writeAll(origin);
            }
            cluster.awaitUntil("the directory has an epoch",
                    () -> Files.exists(ROOT.resolve("logs-a/.seedlog_directory_epoch")));
            save(cluster.node(1), ProcessNode::kill, Ending.KILLED);
            save(cluster.node(1).start().awaitServing(), ProcessNode::stop, Ending.STOPPED);
        }
    }

    private void save(ProcessNode node, UnaryOperator<ProcessNode> end, Ending ending) throws IOException {
        var description = StateDescription.of(new KafkaClients(node.address().toString()));
        end.apply(node);
        var data = new StoredData(release, ending);
        data.pack(ROOT);
        Files.write(data.descriptionFile(), description);
    }
}
