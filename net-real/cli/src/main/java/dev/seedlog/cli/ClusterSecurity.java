package dev.seedlog.cli;

import dev.seedlog.real.disk.Platform;
import dev.seedlog.real.tls.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Generates the certificates, users and settings for a secure local cluster. All connections use TLS, and both clients
 * and nodes authenticate with passwords. Nodes must also present a shared certificate. Nodes use SASL/PLAIN because
 * SCRAM requires a credential in the cluster metadata, which is missing if the cluster first ran without security.
 */
final class ClusterSecurity {

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required";
    private static final int SECRET_BYTES = 18;

    private final Path directory;

    private ClusterSecurity(Path directory) {
        this.directory = directory;
    }

    /**
     * Opens the directory, or creates it with new certificates and passwords.
     *
     * @throws IOException if it cannot be written, or keytool fails
     */
    static ClusterSecurity in(Path directory) throws IOException {
        ClusterSecurity security = new ClusterSecurity(directory.toAbsolutePath());
        if (!Files.exists(security.settings())) {
            Files.createDirectories(directory);
            Platform.restrictToOwner(directory);
            security.create();
        }
        return security;
    }

    private void create() throws IOException {
        // An interrupted start may have left one, whose password is lost.
        Files.deleteIfExists(directory.resolve("authority.p12"));
        CertificateAuthority authority = CertificateAuthority.at(directory.resolve("authority.p12"), secret());
        CertificateAuthority.Issued node = authority.issue("node", "CN=node", "-ext",
                "san=dns:localhost,ip:127.0.0.1");
        Files.writeString(Platform.createPrivate(directory.resolve("node.pem")),
                node.keyAsPem() + node.certificatesAsPem());
        Files.writeString(trusted(), authority.certificate());
        String admin = secret();
        String user = secret();
        PropertiesFile.write(clientProperties("admin"), client("admin", admin));
        PropertiesFile.write(clientProperties("alice"), client("alice", user));
        Files.write(Platform.createPrivate(settings()),
                server("user_admin=\"" + admin + "\" user_alice=\"" + user + "\";"));
    }

    private List<String> server(String users) {
        return List.of(
                "listener.security.protocol.map=CLIENTS:SASL_SSL,BROKERS:SASL_SSL,CONTROLLER:SASL_SSL",
                "inter.broker.listener.name=BROKERS",
                "ssl.keystore.type=PEM",
                "ssl.keystore.location=" + Platform.withSlashes(directory.resolve("node.pem")),
                "ssl.truststore.type=PEM",
                "ssl.truststore.location=" + Platform.withSlashes(trusted()),
                "listener.name.brokers.ssl.client.auth=required",
                "listener.name.controller.ssl.client.auth=required",
                "sasl.enabled.mechanisms=PLAIN",
                "listener.name.clients.sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
                "listener.name.clients.scram-sha-256.sasl.jaas.config=" + SCRAM + ";",
                "listener.name.clients.scram-sha-512.sasl.jaas.config=" + SCRAM + ";",
                "listener.name.clients.plain.sasl.jaas.config=" + PLAIN + " " + users,
                "sasl.mechanism.controller.protocol=PLAIN",
                "listener.name.controller.plain.sasl.jaas.config=" + nodeAuthentication(),
                "sasl.mechanism.inter.broker.protocol=PLAIN",
                "listener.name.brokers.plain.sasl.jaas.config=" + nodeAuthentication(),
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:admin;User:node");
    }

    private static String nodeAuthentication() {
        String password = secret();
        return PLAIN + " username=\"node\" password=\"" + password + "\" user_node=\"" + password + "\";";
    }

    private List<String> client(String name, String password) {
        return List.of(
                "security.protocol=SASL_SSL",
                "ssl.truststore.type=PEM",
                "ssl.truststore.location=" + Platform.withSlashes(trusted()),
                "sasl.mechanism=PLAIN",
                "sasl.jaas.config=" + PLAIN + " username=\"" + name + "\" password=\"" + password + "\";");
    }

    private static String secret() {
        byte[] random = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(random);
        return Base64.getUrlEncoder().encodeToString(random);
    }

    private Path settings() {
        return directory.resolve("server.properties");
    }

    private Path trusted() {
        return directory.resolve("authority.pem");
    }

    /** The configuration of a client that authenticates as this user: admin or alice. */
    Path clientProperties(String user) {
        return directory.resolve(user + ".properties");
    }

    /** The lines in the configuration of a node that replace others. */
    List<String> lines(int clientPort, int brokerPort, int controllerPort) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add("listeners=CLIENTS://localhost:" + clientPort + ",BROKERS://localhost:" + brokerPort
                + ",CONTROLLER://localhost:" + controllerPort);
        lines.addAll(Files.readAllLines(settings()));
        return lines;
    }
}
