package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.real.TestCertificates;
import dev.seedlog.real.tls.CertificateAuthority;
import dev.seedlog.sim.driver.ClusterDriver;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The connection options of all client commands: addresses, TLS and SASL, and the sentence for each mistake. */
class CommandConnectionTest {

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String SECRET = "store secret";

    @TempDir
    private Path folder;

    private static Map<String, String> authentication(String mechanism, String user, String password) {
        Map<String, String> properties = new TreeMap<>();
        properties.put("security.protocol", "SASL_PLAINTEXT");
        properties.put("sasl.mechanism", mechanism);
        properties.put("sasl.jaas.config", SaslMechanism.find(mechanism).orElseThrow().loginModule()
                + " required username=\"" + user + "\" password=\"" + password + "\";");
        return properties;
    }

    private CommandRun with(ClusterDriver cluster, Map<String, String> settings) {
        Properties properties = new Properties();
        properties.putAll(settings);
        Path file = folder.resolve("client.properties");
        try (OutputStream out = Files.newOutputStream(file)) {
            properties.store(out, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return CommandRun.against(cluster.bootstrapServers()).variable("SEEDLOG_COMMAND_CONFIG", file.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"topic list", "produce t", "consume t"})
    void anUnreachableBrokerIsReportedImmediately(String command) {
        CommandRun.against("localhost:1").run(command).fails(ExitStatus.NO_PROGRESS,
                ": cannot connect: no broker listens at localhost:1");
    }

    @Test
    void theOptionPrecedesThePropertiesAndThoseTheEnvironment() {
        CommandRun.against("localhost:1").run("topic list -X bootstrap.servers=localhost:2")
                .fails(ExitStatus.NO_PROGRESS, "at localhost:2");
        CommandRun.against("localhost:1").run("topic list -X bootstrap.servers=localhost:2 -b SSL://localhost:3")
                .fails(ExitStatus.NO_PROGRESS, "at localhost:3");
    }

    @Test
    void aFileMayNameAConfigProvider() throws IOException {
        Path file = Files.writeString(folder.resolve("client.properties"), """
                config.providers=env
                config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
                bootstrap.servers=${env:BROKER}
                """);
        CommandRun.against("localhost:1").variable("BROKER", "localhost:2").run("topic list --command-config " + file)
                .fails(ExitStatus.NO_PROGRESS, "at localhost:2");
        CommandRun.against("localhost:1").run("topic list -b @" + file).fails(ExitStatus.USAGE, "has no port");
    }

    @Test
    void aWaitForABrokerEndsWithTheTimeoutOrCtrlC() {
        CommandRun.against("localhost:1").run("topic list --timeout 200ms").fails(ExitStatus.NO_PROGRESS,
                "cannot connect");
        CommandRun.against("localhost:1").start("topic list --timeout 1h").interrupt().fails(ExitStatus.INTERRUPTED,
                "interrupted while waiting to connect");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "-b localhost | 'localhost' has no port",
        "--timeout 5 | '5' is not a duration",
        "--command-config /no/such/file | there is no such file",
        "-X acks=1 | -X acks would have no effect",
        "-X security.protocol=TLS | it must be PLAINTEXT, SSL",
        "-X security.protocol=SASL_SSL -X sasl.mechanism=OAUTHBEARER | it must be PLAIN, SCRAM-SHA-256",
        "-X security.protocol=SASL_SSL -X sasl.mechanism=GSSAPI | set sasl.kerberos.service.name",
        "-X security.protocol=SASL_SSL -X sasl.mechanism=PLAIN | Missing required configuration sasl.jaas.config",
        "-X security.protocol=SSL -X ssl.truststore.location=/no/such/file | cannot use the client's trust store"})
    void invalidSettingsAreRejected(String options, String sentence) {
        CommandRun.against("localhost:1").run("topic list " + options).fails(ExitStatus.USAGE, sentence);
    }

    @Test
    @Tag("slow")
    void usersAuthenticateAndAreToldWhatTheyMayNotDo() {
        try (ClusterDriver cluster = ClusterDriver.real().configs(Map.of(
                "listeners", "SASL_PLAINTEXT://localhost:0,PLAINTEXT://localhost:0,CONTROLLER://localhost:0",
                "listener.security.protocol.map",
                "SASL_PLAINTEXT:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN + "user_admin=\"secret\";",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:admin;User:ANONYMOUS")).start()) {
            Map<String, String> admin = authentication("PLAIN", "admin", "secret");
            Map<String, String> bob = authentication("SCRAM-SHA-512", "bob", "of bob");
            with(cluster, admin).run("topic create orders").succeeds();
            with(cluster, Map.of()).run("topic list").fails(ExitStatus.NO_PROGRESS, "requires SASL authentication");
            with(cluster, authentication("SCRAM-SHA-256", "bob", "x")).run("topic list").fails(ExitStatus.FAILURE,
                    "the server offers");
            for (String command : List.of("topic list", "produce orders", "consume orders")) {
                assertFalse(with(cluster, authentication("PLAIN", "admin", "wrong one")).run(command)
                        .fails(ExitStatus.FAILURE, "with PLAIN as admin failed").err().contains("wrong one"));
            }
            with(cluster, admin).input("of bob\n").run("user create bob -m SCRAM-SHA-512").succeeds();
            with(cluster, admin).run("acl create -u bob -o describe -t orders").succeeds();
            cluster.awaitUntil(() -> with(cluster, bob).run("topic describe orders").status() == ExitStatus.OK);
            with(cluster, bob).input("a\n").run("produce orders").fails(ExitStatus.FAILURE, "0 of 1 sent records");
            with(cluster, bob).run("consume orders").fails(ExitStatus.FAILURE, "TOPIC_AUTHORIZATION_FAILED");
            with(cluster, bob).run("consume orders -g g").fails(ExitStatus.FAILURE, "GROUP_AUTHORIZATION_FAILED");
        }
    }

    @Test
    @Tag("slow")
    void keysAndCertificatesAreReadInEachFormat() throws IOException, GeneralSecurityException {
        TestCertificates certificates = TestCertificates.get();
        try (ClusterDriver cluster = ClusterDriver.real().configs(certificates.settings(certificates.node(),
                "listeners", "SSL://localhost:0,CONTROLLER://localhost:0", "listener.security.protocol.map",
                "SSL:SSL,CONTROLLER:SSL", "listener.name.ssl.ssl.client.auth", "required")).start()) {
            with(cluster, certificates.settings(certificates.client(), "security.protocol", "SSL")).run("topic list")
                    .succeeds();
            for (String type : List.of("JKS", "PKCS12")) {
                with(cluster, stores(type, certificates.client())).run("topic list").succeeds();
            }
            with(cluster, stores("JKS", certificates.client())).run("topic list -X ssl.keystore.password=wrong")
                    .fails(ExitStatus.USAGE, "cannot use the client's key store");
            with(cluster, Map.of()).run("topic list").fails(ExitStatus.NO_PROGRESS, "if it requires TLS");
            with(cluster, Map.of("security.protocol", "SSL")).run("topic list").fails(ExitStatus.FAILURE,
                    "the peer's certificate is not trusted; ssl.truststore.location must have");
            CommandRun anonymous = with(cluster, certificates.settings(null, "security.protocol", "SSL"))
                    .run("topic list");
            assertTrue(anonymous.status() != ExitStatus.OK && anonymous.err().contains("ssl.keystore.location"),
                    anonymous::err);
        }
    }

    @Test
    @Tag("slow")
    void aWrongCertificateOrVersionIsNamedWithItsSetting() throws IOException {
        TestCertificates certificates = TestCertificates.get();
        Map<String, String> client = certificates.settings(null, "security.protocol", "SSL");
        try (ClusterDriver cluster = withTls(certificates.elsewhere())) {
            with(cluster, client).run("topic list").fails(ExitStatus.FAILURE, "is for another host");
            with(cluster, client).run("topic list -X ssl.endpoint.identification.algorithm=").succeeds();
            with(cluster, client).run("topic list -X ssl.enabled.protocols=TLSv1.2").fails(ExitStatus.FAILURE,
                    "no TLS version in common; check ssl.enabled.protocols");
        }
        try (ClusterDriver cluster = withTls(certificates.expired())) {
            with(cluster, client).run("topic list").fails(ExitStatus.FAILURE, "certificate has expired");
        }
    }

    private static ClusterDriver withTls(CertificateAuthority.Issued own) throws IOException {
        return ClusterDriver.real().configs(TestCertificates.get().settings(own,
                "listeners", "SSL://localhost:0,PLAINTEXT://localhost:0,CONTROLLER://localhost:0",
                "listener.security.protocol.map", "SSL:SSL,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "ssl.enabled.protocols", "TLSv1.3")).start();
    }

    @Test
    void thePortOfAControllerIsNamed() {
        try (ClusterDriver cluster = ClusterDriver.real().start()) {
            CommandRun.against(cluster.node(1).controllerAddress().toString()).run("topic list").fails(ExitStatus.USAGE,
                    "is the port of a controller; --bootstrap-server needs");
        }
    }

    private Map<String, String> stores(String type, CertificateAuthority.Issued own)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setKeyEntry("own", own.key(), SECRET.toCharArray(), own.chain().toArray(Certificate[]::new));
        store.setCertificateEntry("authority", own.chain().getLast());
        Path file = folder.resolve("store." + type);
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, SECRET.toCharArray());
        }
        return Map.of("security.protocol", "SSL", "ssl.keystore.type", type, "ssl.keystore.location", file.toString(),
                "ssl.keystore.password", SECRET, "ssl.truststore.type", type, "ssl.truststore.location",
                file.toString(), "ssl.truststore.password", SECRET);
    }
}
