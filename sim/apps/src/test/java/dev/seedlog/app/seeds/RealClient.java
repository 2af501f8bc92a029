package dev.seedlog.app.seeds;

import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.sim.workload.Substitutes;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.group.MemberRecorder;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.plan.ClientKind;
import dev.seedlog.simjvm.SimulatedJvm;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A client of a plan as a Java process. Its fields outlive a kill, so that {@link #died} can complete the history. */
abstract class RealClient implements Substitutes.Program {

    /** The kinds of clients that have a subclass. */
    static final Set<ClientKind> KINDS = EnumSet.range(ClientKind.PRODUCER, ClientKind.PIPELINE);

    private static final long WAIT_FOR_TOPICS_MS = 300;

    final Workload workload;
    final Recorder recorder;
    private final Launcher launcher;

    /** Creates a process. {@code member} records its heartbeats, if it joins a group. */
    interface Launcher {
        NodeProgram launch(SimulatedJvm.Main main, @Nullable MemberRecorder member);
    }

    RealClient(Launcher launcher, Workload workload) {
        this.launcher = launcher;
        this.workload = workload;
        this.recorder = workload.recorder();
    }

    /** The main method of the process. All topics exist. */
    abstract void run(RandomSource random) throws InterruptedException;

    /** The recorder of its membership; null if it joins no group. */
    @Nullable MemberRecorder member() {
        return null;
    }

    @Override
    public final ShardProgram createShard(ShardEnv env, NodeControl control) {
        return launcher.launch(() -> {
            while (!workload.topicsCreated()) {
                Thread.sleep(WAIT_FOR_TOPICS_MS);
            }
            run(env.random().fork("client"));
        }, member()).createShard(env, control);
    }

    @Override
    public @Nullable String unfinished() {
        return null;
    }

    static <T> T drawOne(RandomSource random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
