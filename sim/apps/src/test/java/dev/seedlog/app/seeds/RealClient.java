package dev.seedlog.app.seeds;

import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.sim.workload.Substitutes;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.plan.ClientKind;
import dev.seedlog.simjvm.SimulatedJvm;
import dev.seedlog.simworld.SimWorld;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A client of a plan as a Java process. Its fields outlive a kill, so that {@link #died} can complete the history. */
abstract class RealClient implements Substitutes.Program {

    /** The kinds of clients that have a subclass. */
    static final Set<ClientKind> KINDS = EnumSet.of(ClientKind.PRODUCER, ClientKind.CONSUMER, ClientKind.MEMBER,
            ClientKind.WRITER, ClientKind.PIPELINE, ClientKind.WORKER);

    private static final long WAIT_FOR_TOPICS_MS = 300;

    final Workload workload;
    final Recorder recorder;
    private final Launcher launcher;

    /** Creates the process of a client. */
    interface Launcher {
        NodeProgram launch(SimulatedJvm.Main main, RealClient client);
    }

    RealClient(Launcher launcher, Workload workload) {
        this.launcher = launcher;
        this.workload = workload;
        this.recorder = workload.recorder();
    }

    /** The main method of the process. All topics exist. */
    abstract void run(RandomSource random) throws InterruptedException;

    /** Creates the watch of a new process. */
    ConnectionWatch watch(SimWorld world) {
        return (connection, isRequest, bytes) -> {};
    }

    @Override
    public final ShardProgram createShard(ShardEnv env, NodeControl control) {
        return launcher.launch(() -> {
            while (!workload.topicsCreated()) {
                Thread.sleep(WAIT_FOR_TOPICS_MS);
            }
            run(env.random().fork("client"));
        }, this).createShard(env, control);
    }

    @Override
    public @Nullable String unfinished() {
        return null;
    }

    static <T> T generateOne(RandomSource random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
