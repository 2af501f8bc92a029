package dev.seedlog.specs.broker.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.real.TestCertificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker whose listener gets its key store from the static or the dynamic configuration. */
@Tag("slow")
class DynamicKeyStoreTest extends RealSingleNodeTest {

    private static final String LOCATION = "listener.name.clients.ssl.keystore.location";
    private static final String PASSWORD = "changeit";
    private static final ConfigResource BROKER = new ConfigResource(ConfigResource.Type.BROKER, "1");

    @TempDir
    private Path directory;
    private Path inFile;

    @Override
    protected Map<String, String> config() {
        if (inFile == null) {
            inFile = write("old.p12");
        }
        return Map.of("listeners", "PLAINTEXT://localhost:0,CLIENTS://localhost:0,CONTROLLER://localhost:0",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CLIENTS:SSL,CONTROLLER:PLAINTEXT",
                "listener.name.clients.ssl.keystore.password", PASSWORD,
                "listener.name.clients.ssl.keystore.type", "PKCS12", LOCATION, inFile.toString());
    }

    private Path write(String name) {
        try {
            Path file = directory.resolve(name);
            TestCertificates.get().node().writeTo(file, PASSWORD);
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void restartWithoutOldFile() throws IOException {
        Files.delete(inFile);
        node.restart();
    }

    @Test
    void theStaticKeyStoreMayBeMissingIfThereIsADynamicOne() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            AlterConfigOp set =
                    new AlterConfigOp(new ConfigEntry(LOCATION, write("new.p12").toString()), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(BROKER, List.of(set))).all().get(30, TimeUnit.SECONDS);
        }
        restartWithoutOldFile();
    }

    @Test
    void withoutADynamicKeyStoreTheStartFails() {
        AssertionError failure = assertThrows(AssertionError.class, this::restartWithoutOldFile);
        assertTrue(failure.getMessage().contains("cannot use the TLS configuration of listener CLIENTS: key store"
                + " PKCS12 file " + inFile + ": there is no such file"), failure.getMessage());
        assertEquals(2, node.exitStatus());
    }

    @Test
    void aListenerWithoutAnyKeyStoreFailsTheStart() {
        AssertionError failure = assertThrows(AssertionError.class,
                () -> node.config("listener.security.protocol.map", "PLAINTEXT:SSL,CLIENTS:SSL,CONTROLLER:PLAINTEXT")
                        .restart());
        assertTrue(failure.getMessage().contains("the listener PLAINTEXT uses TLS and needs a certificate"),
                failure.getMessage());
        assertEquals(2, node.exitStatus());
    }
}
