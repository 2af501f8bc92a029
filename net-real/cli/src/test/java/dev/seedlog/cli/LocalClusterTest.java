package dev.seedlog.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.cli.main.Main;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs signals and POSIX permissions")
class LocalClusterTest {

    private static final int NODES = 3;

    @TempDir
    Path folder;

    private final BlockingQueue<String> ready = new LinkedBlockingQueue<>();
    private final BlockingQueue<Integer> ended = new LinkedBlockingQueue<>();

    private LocalCluster cluster(int nodes, int basePort, String... overrides) {
        return new LocalCluster(new ClusterPorts(nodes, basePort), folder,
                NodeJvm.ofThisProcess(Main.class),
                List.of(overrides), new LocalCluster.Listener() {
                    @Override
                    public void ready(int node, String address, long pid) {
                        ready.add(node + " " + address);
                    }

                    @Override
                    public void ended(int node, int status) {
                        ended.add(status);
                    }
                });
    }

    @Test
    void threeProcessesMakeAClusterAndStopCleanly() throws Exception {
        int port = freePorts();
        int metricsPort = port + ClusterPorts.BROKER_OFFSET;
        try (LocalCluster cluster = cluster(NODES, port)) {
            cluster.serveMetricsAt(metricsPort);
            cluster.start();
            for (int i = 0; i < NODES; i++) {
                String line = ready.poll(60, TimeUnit.SECONDS);
                assertTrue(line != null, logs());
                assertEquals("localhost:" + (port + line.charAt(0) - '1'), line.substring(2));
            }
            for (int i = 0; i < NODES; i++) {
                URI.create("http://localhost:" + (metricsPort + i) + "/healthz").toURL().openStream().close();
            }
        }
        for (int i = 0; i < NODES; i++) {
            assertEquals(ExitStatus.OK, ended.poll(60, TimeUnit.SECONDS), logs());
        }
        assertEquals(clusterIdOf(1), clusterIdOf(2));
        assertEquals(clusterIdOf(1), clusterIdOf(NODES));
    }

    private String clusterIdOf(int node) throws IOException {
        return Files.readString(folder.resolve("node-" + node + "/data/meta.properties")).lines()
                .filter(line -> line.startsWith("cluster.id=")).findFirst().orElseThrow();
    }

    private String logs() throws IOException {
        StringBuilder logs = new StringBuilder();
        for (int node = 1; node <= NODES; node++) {
            logs.append(Files.readString(folder.resolve("node-" + node + "/node.log")));
        }
        return logs.toString();
    }

    @Test
    void aNodeThatWasKilledIsStartedAgain() throws Exception {
        try (LocalCluster cluster = cluster(1, freePorts())) {
            cluster.start();
            assertTrue(ready.poll(60, TimeUnit.SECONDS) != null, "it is ready");
            assertTrue(cluster.process(1).destroyForcibly());
            assertTrue(ended.poll(60, TimeUnit.SECONDS) != ExitStatus.OK, "it was killed");
            cluster.start(1);
            assertTrue(ready.poll(60, TimeUnit.SECONDS) != null, "it is ready again");
        }
        assertEquals(ExitStatus.OK, ended.poll(60, TimeUnit.SECONDS));
    }

    @Test
    void createsOverriddenLogDirectoriesOnlyForANewNode() throws Exception {
        Path second = folder.resolve("second");
        String override = "log.dirs=" + folder.resolve("first") + "," + second;
        try (LocalCluster cluster = cluster(1, freePorts(), override)) {
            cluster.start();
            assertTrue(ready.poll(60, TimeUnit.SECONDS) != null, "the node is ready");
        }
        Files.move(second, folder.resolve("unmounted"));
        assertRejected(1, override, "'" + second + "' of log.dirs does not exist");
        assertFalse(Files.exists(second));
    }

    @ParameterizedTest
    @ValueSource(strings = {"log.dirs", "metadata.log.dir"})
    void rejectsASharedDirectoryBeforeFormatting(String setting) throws IOException {
        Path shared = Files.createDirectory(folder.resolve("shared"));
        assertRejected(NODES, setting + "=" + shared, "cannot share the directory '" + shared + "'");
        assertFalse(Files.exists(shared.resolve("meta.properties")));
    }

    private void assertRejected(int nodes, String override, String expected) throws IOException {
        try (LocalCluster cluster = cluster(nodes, freePorts(), override)) {
            String message = assertThrows(ConfigException.class, cluster::start).getMessage();
            assertTrue(message.contains(expected), message);
        }
    }

    @Test
    void aSecureClusterIsReadyAndKeepsItsCertificates() throws Exception {
        String certificates = "";
        int port = freePorts();
        Files.createDirectories(folder.resolve("security"));
        Files.writeString(folder.resolve("security/authority.p12"), "left by a start that was interrupted");
        for (int start = 0; start < 2; start++) {
            try (LocalCluster cluster = cluster(1, port)) {
                cluster.secureBy(ClusterSecurity.in(folder.resolve("security")), port + ClusterPorts.BROKER_OFFSET);
                cluster.start();
                assertEquals("1 localhost:" + port, ready.poll(60, TimeUnit.SECONDS));
            }
            for (String secret : List.of("security", "node-1")) {
                assertEquals("rwx------", PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(folder.resolve(secret))));
            }
            String now = Files.readString(folder.resolve("security/authority.pem"));
            assertEquals(start == 0 ? now : certificates, now);
            certificates = now;
        }
    }

    private static int freePorts() throws IOException {
        while (true) {
            int port = 20_000 + ThreadLocalRandom.current().nextInt(8_000);
            boolean free = true;
            for (int i = 0; i < NODES; i++) {
                free &= ClusterPorts.isFree(port + i) && ClusterPorts.isFree(port + ClusterPorts.CONTROLLER_OFFSET + i)
                        && ClusterPorts.isFree(port + ClusterPorts.BROKER_OFFSET + i);
            }
            if (free) {
                return port;
            }
        }
    }
}
