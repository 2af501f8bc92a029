package dev.seedlog.simworld;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.security.TlsConfig;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.contract.ContractNode;
import dev.seedlog.env.contract.Peer;
import dev.seedlog.env.contract.Script;
import dev.seedlog.env.contract.TestWorld;
import dev.seedlog.env.contract.WorldTest;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Simulated connections carry the names of certificates. */
class SimTlsTest extends WorldTest {

    private static final String TLS = "L";

    private Script client;
    private HostPort address;
    private final Peer serverEnd = new Peer();
    private final Peer clientEnd = new Peer();

    @Override
    protected TestWorld newWorld() {
        return new ContractWorld(new SimWorld(1));
    }

    @BeforeEach
    void listen() {
        ContractNode node = world().node();
        client = startScript(world().node());
        address = on(startScript(node), env -> {
            env.network().useTls(TLS, config("ssl.keystore.location", "CN=server", "ssl.client.auth", "required"));
            return env.network().listen(new HostPort(node.host(), 0), TLS, serverEnd::accepted).boundTo();
        });
    }

    private static TlsConfig config(String name, String value, String... more) {
        return TlsConfig.of(Config.of(List.of(new ConfigEntry(name, value, "test"),
                new ConfigEntry("ssl.keystore.password", "-", "test"),
                new ConfigEntry("ssl.client.auth", more.length == 0 ? "none" : more[1], "test"))));
    }

    @Test
    void bothEndsLearnTheNameOfTheOther() {
        run(client, env -> {
            env.network().useTls(TLS, config("ssl.keystore.location", "CN=client"));
            clientEnd.opened(env.network().connect(address, TLS, clientEnd)).trySend(message(new byte[1]));
        });
        world().runUntil("it arrived", () -> serverEnd.receivedBytes() == 1);
        assertEquals("CN=client", serverEnd.connection().peerName());
        assertEquals("CN=server", clientEnd.connection().peerName());
    }

    @Test
    void plainTextIsNotAccepted() {
        run(client, env -> clientEnd.opened(env.network().connect(address, clientEnd)).trySend(message(new byte[1])));
        world().runUntil("it ended", () -> clientEnd.closed() && serverEnd.closed());
        assertEquals(List.of(CloseReason.RESET), clientEnd.closings());
        assertEquals(0, serverEnd.receivedBytes());
    }
}
