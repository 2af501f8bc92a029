package dev.seedlog.simworld;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.LateInit;
import dev.seedlog.env.AuditBacklog;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.NodeTotal;
import dev.seedlog.env.Probes;
import dev.seedlog.simworld.disk.SimDisk;
import dev.seedlog.simworld.engine.HostEvent;
import dev.seedlog.simworld.engine.SimContext;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A process on a simulated host, with methods for injecting faults. Clients are also modeled as nodes. */
public final class SimNode {

    private final SimContext context;
    private final TcpNetwork network;
    private final SimHost machine;
    private final String name;
    private final int index;
    private final Probes probes;
    private @Nullable SimProcess process;
    @LateInit
    private ProcessShards shards;
    private int incarnation;
    private long earlierTurns;
    private boolean isStopRequested;

    /** A node that is not started yet. {@code probes} returns the probes of its program. */
    SimNode(SimContext context, TcpNetwork network, SimHost machine, String name, int index,
            Function<SimNode, Probes> probes) {
        this.context = context;
        this.network = network;
        this.machine = machine;
        this.name = name;
        this.index = index;
        this.probes = probes.apply(this);
        machine.observe(new SimHost.Observer() {
            @Override
            public void powerLost() {
                if (!running()) {
                    context.observer().onEvent(name(), new HostEvent.LostPowerWhileStopped());
                }
                die(SimProcess.Death.POWER_CUT);
            }

            @Override
            public void clockChanged() {
                if (running()) {
                    shards.clockChanged();
                }
            }
        });
    }

    /** The name, unique in the world. */
    public String name() {
        return name;
    }

    /** The host name. */
    public String host() {
        return machine.host();
    }

    /** The number of the node, in the order of creation. */
    public int index() {
        return index;
    }

    /** The host's disk. */
    public SimDisk disk() {
        return machine.disk();
    }

    /** The host's clock. Each boot creates a new instance. */
    public SimClock clock() {
        return machine.clock();
    }

    /** The number of starts. */
    public int incarnation() {
        return incarnation;
    }

    /**
     * Starts the process, and boots the host if it is off.
     *
     * @throws IllegalStateException if the process is running
     */
    public void start(int shardCount, NodeProgram program) {
        if (running()) {
            throw new IllegalStateException("node " + name + " is already running");
        }
        machine.powerOn();
        clock().onProcessStart();
        incarnation++;
        earlierTurns = turns();
        isStopRequested = false;
        process = new SimProcess(context, machine, name, index, incarnation, shardCount,
                program.hasControlLoop());
        shards = new ProcessShards(context, process);
        shards.start(program, network, probes);
    }

    /** Requests a clean shutdown from each shard. Ignored if the process is not running. */
    public void stop() {
        if (running()) {
            isStopRequested = true;
            shards.stop();
        }
    }

    /**
     * Kills the process (SIGKILL). If a shard is in a turn, a random prefix of its disk operations remains, and nothing
     * of the turn is sent. The page cache survives. Peers get a reset.
     */
    public void kill() {
        die(SimProcess.Death.KILL);
    }

    /** Kills the process at a random moment during its next turn that writes to the disk. */
    public void killInWritingTurn() {
        if (running()) {
            requireProcess().dieInWritingTurn(this::kill);
        }
    }

    /**
     * Cuts power to the host. All its processes end as with {@link #kill()}, and unflushed data may be lost, see
     * {@link SimDisk}. Peers get no notice. The host stays off until {@link #start}.
     */
    public void powerCut() {
        machine.powerCut();
    }

    /** Cuts the power at a random moment during the next turn that writes to the disk. */
    public void powerCutInWritingTurn() {
        if (running()) {
            requireProcess().dieInWritingTurn(this::powerCut);
        }
    }

    /**
     * Runs an action at a random moment during the next turn that writes to the disk. A later call replaces an earlier
     * one. The action is dropped if the process ends before.
     */
    public void inWritingTurn(Runnable what) {
        if (running()) {
            requireProcess().dieInWritingTurn(what);
        }
    }

    /**
     * Runs an action at a random moment after a probe was hit. A later call replaces an earlier one. The action is
     * dropped if the process ends before.
     *
     * @param maxTimes the probe must have been hit at most this often in this world
     * @param withinNanos the longest delay
     */
    public void afterRarePath(int maxTimes, long withinNanos, Runnable what) {
        if (running()) {
            requireProcess().dieAfterRarePath(maxTimes, withinNanos, what);
        }
    }

    /** Gives each shard a turn as soon as possible, for a program that takes its input from outside of the world. */
    public void wake() {
        if (running()) {
            shards.wake();
        }
    }

    /**
     * Makes one event loop of the running process fall behind, as competition for the CPU does.
     *
     * @param loop the number of a shard, or the shard count for the control loop
     * @param nanos the additional duration of each later iteration; 0 restores the normal speed
     */
    public void slowDown(int loop, long nanos) {
        if (running()) {
            shards.slowDown(loop, nanos);
        }
    }

    /** Pauses the process, as a garbage collection does. Input is queued and timers are late. */
    public void pause() {
        if (running()) {
            requireProcess().pause();
        }
    }

    /** Resumes the process. */
    public void resume() {
        if (running()) {
            shards.resume();
        }
    }

    /** Sets the heap that the processes on this host divide among their budgets. Call it before a start. */
    public void setMemory(long bytes) {
        machine.setMemory(bytes);
    }

    /** The heap size that the process sees. */
    public long memoryBytes() {
        return machine.memoryBytes();
    }

    /** Models a slow audit log writer, from the next start of the process. */
    public void setAuditBacklog(AuditBacklog backlog) {
        machine.setAuditBacklog(backlog);
    }

    /** Lets a library in the running process take all free descriptors, until {@code SimDescriptors.vacate}. */
    public void exhaustDescriptors() {
        disk().descriptors().exhaust(requireNonNull(process).descriptors());
    }

    /** The value of a total of the last process. */
    public long total(NodeTotal total) {
        return process == null ? 0 : process.addTo(total, 0);
    }

    /** Whether the process is running. */
    public boolean running() {
        return process != null && process.alive();
    }

    /** Whether the process is running, and was asked to shut down. */
    public boolean stopping() {
        return running() && isStopRequested;
    }

    /** Whether the process is paused. */
    public boolean paused() {
        return running() && requireProcess().paused();
    }

    /** Whether the host is powered on. */
    public boolean powered() {
        return machine.powered();
    }

    /** The address that the program serves at. */
    public @Nullable HostPort bootstrap() {
        return process == null ? null : process.bootstrap();
    }

    /** The exit status of the ended process: 0 after a clean shutdown, 137 after a kill, or the program's own. */
    public int exitStatus() {
        return process == null ? 0 : process.exitStatus();
    }

    /** The program's reason for a failure. */
    public @Nullable String fatalReason() {
        return process == null ? null : process.fatalReason();
    }

    /** The number of turns of all event loops in all incarnations. */
    public long turns() {
        return process == null ? 0 : earlierTurns + process.turns();
    }

    SimHost machine() {
        return machine;
    }

    /** The program hit a probe that was hit this often in the world. */
    void rarePathRan(long times) {
        requireProcess().rarePathRan(times);
    }

    private void die(SimProcess.Death how) {
        if (running()) {
            shards.die(how);
        }
    }

    @Override
    public String toString() {
        return name;
    }

    /** The process, while this node runs. */
    private SimProcess requireProcess() {
        return requireNonNull(process);
    }

    /** Whether one of the event loops is waiting for a frozen device. */
    public boolean hasStalledShard() {
        return running() && shards.isAnyStalled();
    }
}
