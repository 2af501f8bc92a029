package dev.seedlog.real;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.security.TlsConfig;
import dev.seedlog.env.Acceptor;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.Listener;
import dev.seedlog.env.ListenerShare;
import dev.seedlog.env.Network;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.ShardEnv;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** A world on this host. All connections of its nodes use TLS with certificates on both sides. */
final class TlsTestWorld extends RealTestWorld {

    private final TlsConfig config;

    TlsTestWorld(String protocol) {
        config = TestCertificates.get().config(TestCertificates.get().node(), "ssl.client.auth", "required",
                "ssl.enabled.protocols", protocol);
    }

    @Override
    RealTestNode newNode(Path directory, String name) {
        return new RealTestNode(this, directory, name) {
            @Override
            void start(RealNodeOptions options, NodeProgram program) {
                super.start(options, (env, control) -> {
                    env.network().useTls("TEST", config);
                    return program.createShard(new ShardEnv(env.clock(), env.timers(), env.random(),
                            new AllTls(env.network()), env.disk(), env.shards(), env.faults(), env.probes()), control);
                });
            }
        };
    }

    /** A network that encrypts all connections. */
    private record AllTls(Network network) implements Network {
        @Override
        public Listener listen(HostPort at, Acceptor acceptor) {
            return network.listen(at, "TEST", acceptor);
        }

        @Override
        public ListenerShare share(HostPort at, Acceptor acceptor) {
            return network.share(at, acceptor);
        }

        @Override
        public Connection connect(HostPort to, ConnectionHandler handler) {
            return network.connect(to, "TEST", handler);
        }

        @Override
        public void findAddresses(String host, Consumer<List<String>> found) {
            network.findAddresses(host, found);
        }
    }
}
