package dev.seedlog.sim.cluster;

import dev.seedlog.env.Faults;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.wire.frame.Dialect;

/**
 * Makes a node imitate Apache Kafka ({@link Dialect#KAFKA_3_9}). Wraps the node's fault injection hooks so that
 * {@code imitatesKafka()} returns true.
 */
record KafkaImitation(Faults paths) implements Faults {
    /** The environment of a shard of such a process. */
    static ShardEnv in(ShardEnv env) {
        return new ShardEnv(env.clock(), env.timers(), env.random(), env.network(), env.disk(), env.shards(),
                new KafkaImitation(env.faults()), env.probes());
    }

    @Override
    public boolean at(String id) {
        return paths.at(id);
    }

    @Override
    public boolean imitatesKafka() {
        return true;
    }
}
