package dev.seedlog.simworld;

import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.Probes;
import dev.seedlog.simworld.disk.TurnJournal;
import dev.seedlog.simworld.engine.Hits;
import dev.seedlog.simworld.engine.SimContext;
import java.util.ArrayList;
import java.util.List;

/** The shards (event loops) that run a simulated process's program. */
final class ProcessShards {

    private final SimContext context;
    private final SimProcess process;
    private final List<SimShard> shards = new ArrayList<>();

    ProcessShards(SimContext context, SimProcess process) {
        this.context = context;
        this.process = process;
        List<SimShardMessaging> mailboxes = new ArrayList<>();
        for (int i = 0; i < process.loopCount(); i++) {
            SimShard shard = new SimShard(context, process, i, mailboxes);
            shards.add(shard);
            mailboxes.add(shard.mail());
        }
    }

    void start(NodeProgram program, TcpNetwork network, Probes probes) {
        process.started();
        shards.forEach(shard -> shard.create(program, network, probes));
        if (process.fatalReason() != null) {
            process.exit();
        }
    }

    void stop() {
        shards.forEach(SimShard::askToStop);
    }

    void wake() {
        shards.forEach(SimShard::requestTurn);
    }

    void slowDown(int loop, long nanos) {
        shards.get(loop).slowDown(nanos);
    }

    void resume() {
        if (process.paused()) {
            process.resume();
            boolean late = false;
            for (SimShard shard : shards) {
                late |= shard.resumed();
            }
            if (late) {
                context.hits().hit(Hits.Kind.LATE_AFTER_PAUSE);
            }
        }
    }

    void clockChanged() {
        shards.forEach(SimShard::clockChanged);
    }

    /** Kills the process. A random prefix of the disk operations in each shard's current turn takes effect. */
    void die(SimProcess.Death how) {
        TurnJournal.cut(process.random(), shards.stream().map(SimShard::journal).toList());
        process.die(how);
    }

    boolean isAnyStalled() {
        return process.machine().disk().devices().isAnyFrozen() && shards.stream().anyMatch(SimShard::isStalled);
    }
}
