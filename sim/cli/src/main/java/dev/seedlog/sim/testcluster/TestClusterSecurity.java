package dev.seedlog.sim.testcluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.base.config.SecurityProtocol;
import dev.seedlog.base.json.JsonObject;
import dev.seedlog.client.admin.AclCalls;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.UserCalls;
import dev.seedlog.metadata.security.AclBinding;
import dev.seedlog.metadata.security.AclResource;
import dev.seedlog.sim.driver.BrokerCertificate;
import dev.seedlog.sim.driver.RealCluster;
import dev.seedlog.sim.driver.SaslSettings;
import dev.seedlog.wire.sasl.SaslCredentials;
import dev.seedlog.wire.sasl.SaslNetwork;
import dev.seedlog.wire.sasl.ScramHash;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The test cluster's listener protocols, certificate and users.
 *
 * <p>SASL also enables the authorizer. Whenever there is an authorizer, the nodes and the cluster's own clients
 * authenticate as a super user of their own. Making {@code ANONYMOUS} a super user instead would exempt every client
 * without SASL from the ACLs under test. Passwords are random, because other hosts may be able to reach a listener.
 */
final class TestClusterSecurity implements AutoCloseable {

    /** The super user that clients use by default. */
    static final String SUPER_USER = "test";
    /** The user that has only the permissions that ACLs grant. */
    static final String RESTRICTED_USER = "app";
    private static final String NODE_USER = "test-cluster";
    private static final String AUTHORIZER = "authorizer.class.name";
    private static final String SUPER_USERS = "super.users";

    private final SecurityProtocol protocol;
    private final Map<String, String> passwords = new TreeMap<>();
    private final @Nullable BrokerCertificate certificate;
    private final @Nullable Path authorityFile;

    /** @param hosts the host names and addresses that clients connect to */
    TestClusterSecurity(SecurityProtocol protocol, List<String> hosts) {
        this.protocol = protocol;
        if (protocol.hasSasl()) {
            List.of(SUPER_USER, RESTRICTED_USER).forEach(user -> passwords.put(user, newSecret()));
        }
        certificate = protocol.hasTls() ? BrokerCertificate.generate(hosts) : null;
        authorityFile = certificate == null ? null : writeAuthority(certificate);
    }

    private static String newSecret() {
        return UUID.randomUUID().toString();
    }

    private static Path writeAuthority(BrokerCertificate certificate) {
        try {
            Path file = Files.writeString(Files.createTempFile("seedlog-ca-", ".pem"), certificate.authority());
            // The certificate is public, and a container that mounts the file may run as another user.
            if (!file.toFile().setReadable(true, false)) {
                throw new IOException("failed to make " + file + " readable");
            }
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException("failed to write the CA certificate: " + e.getMessage(), e);
        }
    }

    SecurityProtocol protocol() {
        return protocol;
    }

    /**
     * Secures the brokers. The user's settings take precedence, but only add to the super users.
     *
     * @param listeners the names of the application's listeners
     */
    void applyTo(RealCluster.Builder builder, List<String> listeners, Map<String, String> userConfig) {
        Map<String, String> config = new TreeMap<>(certificate == null ? Map.of() : certificate.brokerConfig());
        List<String> superUsers = new ArrayList<>(List.of("User:" + NODE_USER));
        if (protocol.hasSasl()) {
            listeners.forEach(listener -> config.putAll(SaslSettings.forClients(listener, passwords)));
            config.put(AUTHORIZER, "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
            superUsers.add("User:" + SUPER_USER);
        }
        config.putAll(userConfig);
        SecurityProtocol internal = SecurityProtocol.PLAINTEXT;
        if (!config.getOrDefault(AUTHORIZER, "").isEmpty()) {
            internal = SecurityProtocol.SASL_PLAINTEXT;
            String password = newSecret();
            config.putAll(SaslSettings.forNodes("INTERNAL", NODE_USER, password));
            config.putAll(SaslSettings.forNodes("CONTROLLER", NODE_USER, password));
            config.merge(SUPER_USERS, String.join(";", superUsers), (users, ours) -> ours + ";" + users);
            builder.decorateClients(env -> SaslNetwork.of(env,
                    new SaslCredentials(SaslMechanism.PLAIN, NODE_USER, password, env.random())));
        }
        builder.configs(config).config("listener.security.protocol.map", "INTERNAL:" + internal + ",CONTROLLER:"
                + internal + listeners.stream().map(name -> "," + name + ":" + protocol).collect(Collectors.joining()));
    }

    /** Creates the users' SCRAM credentials, and waits until all brokers have them. */
    void createScramUsers(RealCluster driver, ControlClient client) {
        List<AdminCall<Void>> calls = new ArrayList<>();
        passwords.forEach((user, password) -> {
            for (ScramHash hash : ScramHash.values()) {
                calls.add(UserCalls.upsert(new UserCalls.Credential(user, hash, ScramHash.MIN_ITERATIONS), password,
                        newSecret().getBytes(US_ASCII)));
            }
        });
        client.callAll("create the SCRAM users", calls);
        driver.awaitUntil("all brokers have the SCRAM users", () -> driver.nodes().stream()
                .allMatch(node -> node.metadata().security().scram().size() == calls.size()));
    }

    /** Deletes all ACLs, and waits until all brokers have applied the deletion. */
    static void deleteAcls(RealCluster driver, ControlClient client) {
        List<AclBinding> acls = driver.metadata().security().acls().byId().values().stream()
                .map(acl -> new AclBinding(new AclResource(acl.resourceType(), acl.patternType(), acl.resourceName()),
                        acl.principal(), acl.host(), acl.operation(), acl.permissionType()))
                .toList();
        if (!acls.isEmpty()) {
            client.callAll("delete the ACLs", List.of(AclCalls.delete(acls)));
            driver.awaitUntil("all brokers have deleted the ACLs", () -> driver.nodes().stream()
                    .allMatch(node -> node.metadata().security().acls().byId().isEmpty()));
        }
    }

    /** Everything that a client needs besides the brokers' addresses. */
    JsonObject describe() {
        JsonObject description = new JsonObject().put("protocol", protocol.name());
        if (certificate != null) {
            description.put("ca_file", String.valueOf(authorityFile)).put("ca_pem", certificate.authority());
        }
        if (protocol.hasSasl()) {
            JsonObject byUser = new JsonObject();
            passwords.forEach(byUser::put);
            description.put("passwords", byUser);
        }
        return description;
    }

    @Override
    public void close() {
        try {
            if (authorityFile != null) {
                Files.deleteIfExists(authorityFile);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("failed to delete " + authorityFile, e);
        }
    }
}
