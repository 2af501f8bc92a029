package dev.seedlog.real.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.security.TlsConfig;
import dev.seedlog.env.NetworkException;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;
import dev.seedlog.real.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The sources of keys and certificates, and their reload after a change. */
class TlsContextsTest {

    private static final String NAME = "L";
    private static final String PASSWORD = "changeit";

    /** Written by {@code openssl pkcs8 -topk8 -v2 aes-256-cbc}; no certificate has this key. */
    private static final String ENCRYPTED_KEY = """
            -----BEGIN ENCRYPTED PRIVATE KEY-----
            MIHsMFcGCSqGSIb3DQEFDTBKMCkGCSqGSIb3DQEFDDAcBAhpP8SzjsexYQICCAAw
            DAYIKoZIhvcNAgkFADAdBglghkgBZQMEASoEEJ8Y9VFQ5QIF80LkYmYIAP4EgZAB
            T5uwZWfEWj01Zgjx6VSm1Dhgs/zD0SN57zenIRi7LRftJVsfRqoN0JhYczPfa21b
            HpFWaz5t9Z69V5+gfzoXaidPxGrd9JVjl21zzcPrACAsbsMc/ZBrbe1VuNYYWPiE
            xCNFNkgS4wLjEjKAHvErRiUFVTTIn0irbu2CZrNxw7aAZPVV7ma0E4TYZw1xiBo=
            -----END ENCRYPTED PRIVATE KEY-----
            """;

    private final TestCertificates certificates = TestCertificates.get();
    private final TlsContexts contexts = new TlsContexts("test");

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        contexts.stop();
    }

    private static TlsConfig config(String... settings) {
        List<ConfigEntry> entries = new ArrayList<>();
        for (int i = 0; i < settings.length; i += 2) {
            entries.add(new ConfigEntry(settings[i], settings[i + 1], "test"));
        }
        return TlsConfig.of(Config.of(entries));
    }

    private TlsConfig keyStore(Path file, String... more) {
        List<String> all = new ArrayList<>(List.of("ssl.keystore.location", file.toString(), "ssl.keystore.type",
                "PKCS12", "ssl.keystore.password", PASSWORD));
        all.addAll(List.of(more));
        return config(all.toArray(String[]::new));
    }

    private Path write(String name, CertificateAuthority.Issued own) throws IOException {
        Path file = directory.resolve(name);
        own.writeTo(file, PASSWORD);
        return file;
    }

    /** The name in the certificate of new connections. */
    private String inUse() {
        return contexts.get(NAME).ownCertificates().get(0).getSubjectX500Principal().getName();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PKCS12", "JKS"})
    void keysComeFromAStore(String type) throws IOException {
        Path file = write("node.p12", certificates.node());
        contexts.use(NAME, config("ssl.keystore.location", file.toString(), "ssl.keystore.type", type,
                "ssl.keystore.password", PASSWORD, "ssl.truststore.location", file.toString(), "ssl.truststore.type",
                type, "ssl.truststore.password", PASSWORD));
        assertEquals("CN=node,O=Test", inUse());
    }

    @Test
    void reportsWhenTheCertificateExpires() throws IOException {
        contexts.use("VALID", keyStore(write("valid.p12", certificates.node())));
        contexts.use("EXPIRED", keyStore(write("expired.p12", certificates.expired())));

        assertTrue(metric("RemainingSeconds", "VALID") > 0 && metric("RemainingSeconds", "EXPIRED") < 0);
        assertEquals(List.of("EXPIRED"), contexts.expired(Instant.now()));
        assertEquals(0, metric("RenewalDue", "VALID"));
        assertEquals(1, metric("RenewalDue", "EXPIRED"));
    }

    private long metric(String name, String listener) {
        MetricReport report = new MetricReport();
        contexts.report(report);
        MetricName key = MetricName.of("kafka.server", "Certificate", name, "listener", listener);
        return ((MetricValue.Gauge) report.values().get(key)).value().longValue();
    }

    @ParameterizedTest
    @CsvSource({"P365D, P15D, false", "P365D, P13D, true", "P1D, PT8H, false", "P1D, PT4H, true"})
    void shortLivedCertificatesGetAShorterNotice(Duration lifetime, Duration remaining, boolean isDue) {
        Instant end = Instant.EPOCH.plus(lifetime);

        assertEquals(isDue, new CertificateValidity("CN=node", Instant.EPOCH, end).isRenewalDue(end.minus(remaining)));
    }

    @Test
    void keysComeFromAPemFile() throws IOException {
        Path file = directory.resolve("node.pem");
        Files.writeString(file, "Bag Attributes\n" + certificates.node().keyAsPem()
                + certificates.node().certificatesAsPem());
        Path trusted = directory.resolve("ca.pem");
        Files.writeString(trusted, certificates.authority());
        contexts.use(NAME, config("ssl.keystore.location", file.toString(), "ssl.keystore.type", "PEM",
                "ssl.truststore.location", trusted.toString(), "ssl.truststore.type", "PEM"));
        assertEquals("CN=node,O=Test", inUse());
    }

    @Test
    void aPrivateKeyMayHaveAPassword() throws IOException {
        String chain = certificates.node().certificatesAsPem();
        contexts.use(NAME, config("ssl.keystore.type", "PEM", "ssl.keystore.key", ENCRYPTED_KEY,
                "ssl.key.password", PASSWORD,
                "ssl.keystore.certificate.chain", chain));
        assertEquals("CN=node,O=Test", inUse());
        NetworkException rejected = assertThrows(NetworkException.class, () -> contexts.use("OTHER", config(
                "ssl.keystore.type", "PEM", "ssl.keystore.key", ENCRYPTED_KEY,
                "ssl.keystore.certificate.chain", chain)));
        assertTrue(rejected.getMessage().contains("ssl.key.password"), rejected.getMessage());
    }

    @Test
    void aStoreThatCannotBeReadIsNamed() throws IOException {
        Path missing = directory.resolve("missing");
        NetworkException rejected = assertThrows(NetworkException.class, () -> contexts.use(NAME, keyStore(missing)));
        assertEquals("cannot use the TLS configuration of listener L: key store PKCS12 file " + missing
                + ": there is no such file", rejected.getMessage());
        Path file = write("node.p12", certificates.node());
        NetworkException wrong = assertThrows(NetworkException.class, () -> contexts.use(NAME, keyStore(file,
                "ssl.keystore.password", "wrong password")));
        assertTrue(wrong.getMessage().contains("ssl.keystore.password is wrong"), wrong.getMessage());
        Path pem = Files.writeString(directory.resolve("node.pem"), certificates.node().certificatesAsPem());
        NetworkException mistyped = assertThrows(NetworkException.class, () -> contexts.use(NAME, keyStore(pem)));
        assertTrue(mistyped.getMessage().endsWith("set ssl.keystore.type=PEM"), mistyped.getMessage());
    }

    @Test
    void aChangedFileIsLoadedAgain() throws IOException {
        Path file = write("node.p12", certificates.node());
        contexts.use(NAME, keyStore(file, "ssl.allow.dn.changes", "true", "ssl.allow.san.changes", "true"));
        write("node.p12", certificates.client());
        contexts.reloadChanged();
        assertEquals("CN=client,O=Test", inUse());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "creating a symbolic link needs a privilege")
    void reloadsADirectoryReplacedByKubernetes() throws IOException {
        for (String version : List.of("v1", "v2")) {
            Files.createDirectory(directory.resolve(version));
            write(version + "/node.p12", version.equals("v1") ? certificates.node() : certificates.client());
        }
        Path data = Files.createSymbolicLink(directory.resolve("..data"), Path.of("v1"));
        Path link = Files.createSymbolicLink(directory.resolve("node.p12"), Path.of("..data", "node.p12"));
        contexts.use(NAME, keyStore(link, "ssl.allow.dn.changes", "true", "ssl.allow.san.changes", "true"));
        Path next = Files.createSymbolicLink(directory.resolve("..data_tmp"), Path.of("v2"));
        Files.move(next, data, StandardCopyOption.ATOMIC_MOVE);
        contexts.reloadChanged();
        assertEquals("CN=client,O=Test", inUse());
    }

    @Test
    void aFileReplacedByGarbageChangesNothing() throws IOException {
        Path file = write("node.p12", certificates.node());
        contexts.use(NAME, keyStore(file));
        Files.writeString(file, "garbage");
        contexts.reloadChanged();
        assertEquals("CN=node,O=Test", inUse());
        Files.delete(file);
        contexts.reloadChanged();
        assertEquals("CN=node,O=Test", inUse());
    }

    @Test
    void otherNamesNeedPermission() throws IOException {
        contexts.use(NAME, keyStore(write("node.p12", certificates.node())));
        Path other = write("elsewhere.p12", certificates.elsewhere());
        assertRejected("ssl.allow.dn.changes=true allows that", keyStore(other));
        assertRejected("ssl.allow.san.changes=true allows that", keyStore(other, "ssl.allow.dn.changes", "true"));
        assertEquals("CN=node,O=Test", inUse());
        contexts.use(NAME, keyStore(other, "ssl.allow.dn.changes", "true", "ssl.allow.san.changes", "true"));
        assertEquals("CN=elsewhere,O=Test", inUse());
    }

    private TlsConfig ofNodes(CertificateAuthority.Issued own, String... more) {
        return changeable(own, more).connecting(TlsConfig.Peers.CONTROLLERS);
    }

    private TlsConfig changeable(CertificateAuthority.Issued own, String... more) {
        List<String> all = new ArrayList<>(List.of("ssl.allow.dn.changes", "true", "ssl.allow.san.changes", "true"));
        all.addAll(List.of(more));
        return certificates.config(own, all.toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void nodesKeepACertificateUntilOthersTrustTheNext(String protocol) throws IOException {
        String[] algorithms = {"ssl.enabled.protocols", protocol};
        contexts.use(NAME, ofNodes(certificates.node(), algorithms));
        assertRejected("cannot connect to each other", ofNodes(certificates.selfSigned(), algorithms));
        assertRejected("cannot connect to each other", ofNodes(certificates.node(), "ssl.enabled.protocols", protocol,
                "ssl.truststore.certificates", certificates.selfSigned().certificatesAsPem()));
        assertEquals("CN=node,O=Test", inUse());
        contexts.use(NAME, ofNodes(certificates.elsewhere(), algorithms));
        assertEquals("CN=elsewhere,O=Test", inUse());
    }

    @Test
    void brokersThatCannotConnectToEachOtherDoNotStart() {
        assertRejected("brokers that have this key store and trust store cannot connect",
                changeable(certificates.selfSigned()).connecting(TlsConfig.Peers.BROKERS));
        assertRejected("cannot connect", changeable(certificates.expired()).connecting(TlsConfig.Peers.BROKERS));
        contexts.use(NAME, changeable(certificates.node()).connecting(TlsConfig.Peers.BROKERS));
    }

    @Test
    void clientsMayTrustOtherCertificatesThanNodes() {
        contexts.use(NAME, changeable(certificates.node()));
        contexts.use(NAME, changeable(certificates.selfSigned()));
        assertEquals("CN=Seedlog local authority", inUse());
    }

    @Test
    void anExpiredCertificateOfNodesCanBeReplaced() {
        contexts.use(NAME, ofNodes(certificates.expired()));
        contexts.use(NAME, ofNodes(certificates.node()));
        assertEquals("CN=node,O=Test", inUse());
    }

    private void assertRejected(String why, TlsConfig config) {
        NetworkException rejected = assertThrows(NetworkException.class, () -> contexts.use(NAME, config));
        assertTrue(rejected.getMessage().contains(why), rejected.getMessage());
    }
}
