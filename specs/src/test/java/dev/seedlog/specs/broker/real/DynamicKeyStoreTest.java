package dev.seedlog.specs.broker.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.contract.TestWorld;
import dev.seedlog.real.TestCertificates;
import dev.seedlog.specs.broker.BrokerTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker whose listener gets its key store from the static or the dynamic configuration. */
class DynamicKeyStoreTest extends BrokerTest {

    private static final String LOCATION = "listener.name.clients.ssl.keystore.location";
    private static final String PASSWORD = "changeit";
    private static final byte BROKER = 4;

    @TempDir
    private Path directory;
    private Path inFile;

    @Override
    protected TestWorld newWorld() {
        return new RealNodeWorld();
    }

    @Override
    protected Map<String, String> config() {
        if (inFile == null) {
            inFile = write("old.p12");
        }
        return Map.of("listeners", "PLAINTEXT://localhost:0,CLIENTS://localhost:0,CONTROLLER://localhost:0",
                "advertised.listeners", "PLAINTEXT://localhost:0,CLIENTS://localhost:0",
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
        restartWith();
    }

    @Test
    void theStaticKeyStoreMayBeMissingIfThereIsADynamicOne() throws IOException {
        IncrementalAlterConfigsResponse response = client().call(Api.INCREMENTAL_ALTER_CONFIGS, 1,
                IncrementalAlterConfigsRequest.builder().resources(List.of(
                        IncrementalAlterConfigsRequest.AlterConfigsResource.builder().resourceType(BROKER)
                                .resourceName("1").configs(List.of(IncrementalAlterConfigsRequest.AlterableConfig
                                        .builder().name(LOCATION).value(write("new.p12").toString()).build()))
                                .build()))
                        .build(),
                IncrementalAlterConfigsResponse::read);
        assertEquals(0, response.responses().get(0).errorCode(), response.responses().get(0).errorMessage());
        restartWithoutOldFile();
    }

    @Test
    void withoutADynamicKeyStoreTheStartFails() {
        AssertionError failure = assertThrows(AssertionError.class, this::restartWithoutOldFile);
        assertTrue(failure.getMessage().contains("cannot use the TLS configuration of listener CLIENTS: key store"
                + " PKCS12 file " + inFile + ": there is no such file"), failure.getMessage());
        assertEquals(2, node().exitStatus());
    }

    @Test
    void aListenerWithoutAnyKeyStoreFailsTheStart() {
        AssertionError failure = assertThrows(AssertionError.class,
                () -> restartWith("listener.security.protocol.map", "PLAINTEXT:SSL,CLIENTS:SSL,CONTROLLER:PLAINTEXT"));
        assertTrue(failure.getMessage().contains("the listener PLAINTEXT uses TLS and needs a certificate"),
                failure.getMessage());
        assertEquals(2, node().exitStatus());
    }
}
