package dev.seedlog.real;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.contract.ContractNode;
import dev.seedlog.env.contract.Peer;
import dev.seedlog.env.contract.Script;
import dev.seedlog.env.contract.TestWorld;
import dev.seedlog.env.contract.WorldTest;
import dev.seedlog.real.tls.TlsContext;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A certificate for {@code *.brokers.default.svc.cluster.local}, as the pods of a Kubernetes service share it. */
class WildcardCertificateTest extends WorldTest {

    private static final String TLS = "L";

    private final TestCertificates certificates = TestCertificates.get();
    private final Peer serverEnd = new Peer();
    private HostPort server;

    @Override
    protected TestWorld newWorld() {
        return new RealTestWorld();
    }

    @BeforeEach
    void listen() {
        ContractNode node = world().node();
        Script script = startScript(node);
        server = on(script, env -> {
            env.network().useTls(TLS, certificates.config(certificates.elsewhere()));
            return env.network().listen(new HostPort(node.host(), 0), TLS, serverEnd::accepted).boundTo();
        });
    }

    private boolean isAccepted() {
        world().runUntil("the client has sent a byte or rejected", () -> serverEnd.receivedBytes() == 1
                || serverEnd.closings().contains(CloseReason.TLS_FAILED));
        return serverEnd.receivedBytes() == 1;
    }

    @ParameterizedTest
    @CsvSource({
        "broker-0.brokers.default.svc.cluster.local, true",
        "broker-0.others.default.svc.cluster.local, false",
        "a.broker-0.brokers.default.svc.cluster.local, false",
    })
    void clientsAcceptTheHostsThatMatch(String host, boolean matches) throws IOException, GeneralSecurityException {
        try (Socket plain = new Socket(server.host(), server.port());
                SSLSocket socket = (SSLSocket) TlsContext.socketFactory(certificates.config(null))
                        .createSocket(plain, host, server.port(), true)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("https");
            socket.setSSLParameters(parameters);
            socket.getOutputStream().write(1);
        } catch (SSLException e) {
            // The server notices it, too.
        }
        assertEquals(matches, isAccepted());
    }

    /** The other broker has a JVM of its own, in which the names of the pods are resolved. */
    @ParameterizedTest
    @CsvSource({
        "broker-0.brokers.default.svc.cluster.local, true",
        "broker-0.others.default.svc.cluster.local, false",
    })
    void brokersAcceptTheHostsThatMatch(String host, boolean matches, @TempDir Path directory) throws IOException {
        Path hosts = Files.writeString(directory.resolve("hosts"), server.host() + " " + host + "\n");
        Path authority = Files.writeString(directory.resolve("authority.pem"), certificates.authority());
        Process broker = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED", "-XX:TieredStopAtLevel=1",
                "-Djdk.net.hosts.file=" + hosts, "-cp", System.getProperty("java.class.path"),
                OtherBroker.class.getName(), host + ":" + server.port(), authority.toString()).inheritIO().start();
        try {
            assertEquals(matches, isAccepted());
        } finally {
            broker.destroyForcibly();
        }
    }

    /** Connects to the address in its first argument, and trusts the authority in the file of the second. */
    static final class OtherBroker {

        private OtherBroker() {
        }

        public static void main(String[] args) {
            RealNode.start(RealNodeOptions.named("other"), (env, control) -> {
                env.network().useTls(TLS, TestCertificates.configOf(Map.of("ssl.truststore.type", "PEM",
                        "ssl.truststore.location", args[1])));
                env.network().connect(HostPort.parse(args[0]), TLS, new Peer()).trySend(message(new byte[] {1}));
                return new QuietProgram(env, control);
            }, new RealTestNode.Ending());
        }
    }
}
