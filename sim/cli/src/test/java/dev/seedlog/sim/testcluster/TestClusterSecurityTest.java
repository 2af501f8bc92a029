package dev.seedlog.sim.testcluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.SecurityProtocol;
import dev.seedlog.client.ClusterClient;
import dev.seedlog.sim.driver.ClusterSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.sim.report.Line;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.MetadataResponse;
import dev.seedlog.wire.message.ResponseHeader;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Secured test clusters. {@code ci/sim/test-cluster.sh} adds TLS, and clients that authenticate. */
@Timeout(120)
class TestClusterSecurityTest {

    private static ClientAddresses addresses(int brokers, String containerHost, SecurityProtocol protocol) {
        return new ClientAddresses(brokers, ClientAddresses.LOOPBACK, List.of(), List.of(), containerHost, protocol);
    }

    @Test
    void anAuthorizerInTheSettingsAdmitsTheBrokersButNoAnonymousClient() throws IOException {
        Map<String, String> config = Map.of("super.users", "User:other",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        try (ClientAddresses addresses = addresses(3, "localhost", SecurityProtocol.PLAINTEXT);
                ControlledCluster cluster =
                        new ControlledCluster(new ClusterSpec(3, List.of("in"), 1, config), addresses)) {
            cluster.reset();
            assertNotNull(cluster.driver().coordinatorOf("g"));
            for (String field : List.of("bootstrap_servers", "container_bootstrap_servers")) {
                HostPort address = HostPort.parse(cluster.describe().text(field).split(",")[0]);
                MetadataResponse response = describeAnonymously(address, "in");
                assertEquals(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(), response.topics().get(0).errorCode());
                assertEquals(address.host(), response.brokers().get(0).host());
            }
            awaitLine(cluster, "gets TOPIC_AUTHORIZATION_FAILED");
        }
    }

    private static MetadataResponse describeAnonymously(HostPort address, String topic) throws IOException {
        short version = Api.METADATA.highestVersion();
        try (Socket socket = new Socket(address.host(), address.port())) {
            socket.getOutputStream()
                    .write(WireClient.frame(Api.METADATA, version, 0, ClusterClient.metadataRequest(List.of(topic))));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            WireReader frame = new WireReader().wrap(BufferSlice.of(in.readNBytes(in.readInt())));
            ResponseHeader.read(frame, Api.METADATA.responseHeaderVersion(version));
            return MetadataResponse.read(frame, version);
        }
    }

    @ParameterizedTest
    @CsvSource({"PLAINTEXT, 160301020001000000000303, started a TLS handshake",
        "PLAINTEXT, 0000000a00120000000000010000 0000000c001100010000000200000000, tried to authenticate with SASL",
        "SASL_PLAINTEXT, 0000000e0003000000000001000000000000, sent a Metadata request without SASL"})
    void aClientWithTheWrongProtocolIsReported(SecurityProtocol protocol, String hex, String text) throws IOException {
        try (ClientAddresses addresses = addresses(1, "localhost", protocol);
                ControlledCluster cluster =
                        new ControlledCluster(new ClusterSpec(1, List.of(), 1, Map.of()), addresses);
                Socket socket = new Socket(ClientAddresses.LOOPBACK, addresses.advertised(1).port())) {
            socket.getOutputStream().write(HexFormat.of().parseHex(hex.replace(" ", "")));
            awaitLine(cluster, text);
        }
    }

    private static void awaitLine(ControlledCluster cluster, String text) {
        cluster.driver().awaitUntil("the report has '" + text + "'",
                () -> cluster.history().highlights("").stream().map(Line::text).anyMatch(line -> line.contains(text)));
    }

    @Test
    void aNameThatOnlyContainersResolveDoesNotOpenAllInterfaces() throws IOException {
        InetAddress bound = InetAddress.ofLiteral(ContainerHost.bindAddressFor("host.docker.internal"));

        NetworkInterface bridge = NetworkInterface.getByName("docker0");
        assertEquals(bridge == null ? NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress()) : bridge,
                NetworkInterface.getByInetAddress(bound));
    }

    @Test
    void thisHostsNameIsReachableFromOtherHosts() throws IOException {
        InetAddress local = InetAddress.getLocalHost();
        assumeFalse(local.getHostName().equals("localhost"), "this host has no name of its own");

        assertEquals(local.isLoopbackAddress() ? "0.0.0.0" : local.getHostAddress(),
                ContainerHost.bindAddressFor(local.getHostName()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0.0.0.0", "gateway:9092", "192.0.2.1"})
    void anUnusableContainerHostIsRejected(String host) {
        assertThrows(IllegalArgumentException.class, () -> addresses(1, host, SecurityProtocol.PLAINTEXT));
    }
}
