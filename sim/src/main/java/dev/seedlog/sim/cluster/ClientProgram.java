package dev.seedlog.sim.cluster;

import dev.seedlog.base.HostPort;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.ClusterClient;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A single-threaded simulated client process that connects to a cluster and then runs test code.
 *
 * @param bootstrap the bootstrap servers
 * @param settings the client's timeouts and API versions
 * @param onStart called in the first event loop iteration to create producers, consumers or admin clients
 */
public record ClientProgram(
        List<HostPort> bootstrap, ClientSettings settings, BiConsumer<ShardEnv, ClusterClient> onStart)
        implements NodeProgram {

    @Override
    public ShardProgram createShard(ShardEnv env, NodeControl control) {
        return new ShardProgram() {
            private @Nullable ClusterClient client;

            @Override
            public void start() {
                client = new ClusterClient(env, bootstrap, settings, channel -> {});
                onStart.accept(env, client);
            }

            @Override
            public void onMail(int fromShard, ShardMessage message) {
                // There is one shard.
            }

            @Override
            public void endTurn() {
                if (client != null) {
                    client.endTurn();
                }
            }

            @Override
            public void stop() {
                if (client != null) {
                    client.stop();
                }
                control.stopped();
            }
        };
    }
}
