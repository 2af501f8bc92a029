package dev.seedlog.sim.workload.operator;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.PlacementCalls;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.sim.workload.client.ActingShard;
import dev.seedlog.sim.workload.client.Expected;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.plan.TopicPlan;
import dev.seedlog.wire.ErrorCode;
import java.util.EnumSet;
import java.util.List;

/**
 * A client that moves replicas of leaders between the log directories of their brokers. Producers and consumers must
 * not notice it.
 */
public final class DirectoryMover implements NodeProgram {

    private static final long MEAN_PAUSE_NANOS = 2_000_000_000L;
    private static final TopicPartition GROUPS = new TopicPartition("__consumer_offsets", 0);

    private final Workload workload;
    private final ClientSettings client;
    private final List<String> directories;

    /** Creates a client that moves replicas between these directories, which all brokers have. */
    public DirectoryMover(Workload workload, ClientSettings client, List<String> directories) {
        this.workload = workload;
        this.client = client;
        this.directories = List.copyOf(directories);
    }

    @Override
    public ShardProgram createShard(ShardEnv env, NodeControl control) {
        return new Shard(workload, client, env, control, directories);
    }

    /** The only shard; an action is the directory to which something is moved. */
    private static final class Shard extends ActingShard<String> {

        private Shard(Workload workload, ClientSettings client, ShardEnv env, NodeControl control,
                List<String> directories) {
            super(workload, client, env, control, "directory mover", directories, MEAN_PAUSE_NANOS);
        }

        @Override
        protected void prepare() {
            // There is nothing to prepare.
        }

        @Override
        protected void act(String directory) {
            List<TopicPlan> topics = workload().plan().topics();
            String topic = topics.get(random().nextInt(topics.size())).name();
            int partitions = cluster().view().partitionCount(topic);
            TopicPartition partition = partitions == 0 || random().nextInt(5) == 0
                    ? GROUPS : new TopicPartition(topic, random().nextInt(partitions));
            admin().call(PlacementCalls.moveToDirectory(partition, directory), new Expected<>(workload().recorder(),
                    "moving " + partition + " to " + directory, EnumSet.of(ErrorCode.UNSUPPORTED_VERSION),
                    done -> {}, (error, certain) -> {}));
        }

        @Override
        protected void finish() {
            // Moves in progress complete without the client.
        }
    }
}
