package dev.seedlog.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.base.config.security.DocumentAddress;
import dev.seedlog.env.Acceptor;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.DocumentHandler;
import dev.seedlog.env.Listener;
import dev.seedlog.env.Network;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.machine.FakeClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeQuorumTest {

    /** A joining node first looks up the cluster id, and then takes part in the quorum. */
    @Test
    void oneTokenIsRequestedForAllConnectionsToControllers() {
        List<ConfigEntry> entries = new ArrayList<>(StandaloneDefaults.entries());
        Map.of("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
                "listener.name.controller.sasl.enabled.mechanisms", "OAUTHBEARER",
                "sasl.mechanism.controller.protocol", "OAUTHBEARER",
                "sasl.oauthbearer.jwks.endpoint.url", "file:/keys",
                "sasl.oauthbearer.allow.unverified.issuer", "true",
                "sasl.oauthbearer.token.endpoint.url", "file:/token")
                .forEach((name, value) -> entries.add(new ConfigEntry(name, value, "test")));
        FakeClock clock = new FakeClock();
        Documents documents = new Documents();
        ShardEnv env = new ShardEnv(clock, new TimerQueue(clock), null, documents, null, null, null, null);
        NodeQuorum quorum = new NodeQuorum(new NodeParts(NodeConfig.of(Config.of(entries)), env, null, null, null,
                null, null, null), null, null, null, null);
        quorum.toControllers();
        quorum.toControllers();
        assertEquals(List.of("file:/token"), documents.asked);
    }

    /** A network that only reads documents. */
    private static final class Documents implements Network {
        private final List<String> asked = new ArrayList<>();

        @Override
        public void read(DocumentAddress address, DocumentHandler reader) {
            asked.add(address.url());
        }

        @Override
        public Listener listen(HostPort at, Acceptor acceptor) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Connection connect(HostPort to, ConnectionHandler owner) {
            throw new UnsupportedOperationException();
        }
    }
}
