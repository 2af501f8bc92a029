package dev.seedlog.sim.testcluster;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.Probes;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.event.CoordinatorEvent;
import dev.seedlog.env.event.Event;
import dev.seedlog.metadata.change.MetadataChange;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes a real broker's events and high watermarks to the current test's history, if there is one. */
record BrokerProbes(String broker, Supplier<@Nullable TestHistory> history) implements Probes {

    ShardEnv in(ShardEnv env) {
        return new ShardEnv(env.clock(), env.timers(), env.random(), env.network(), env.disk(), env.shards(),
                env.faults(), this);
    }

    @Override
    public void hit(String id) {
    }

    @Override
    public void happened(Event event) {
        TestHistory current = history.get();
        if (current != null && (event instanceof CoordinatorEvent || event instanceof MetadataChange)) {
            current.onEvent(broker, event);
        }
    }

    @Override
    public void committed(Uuid topicId, String directory, long highWatermark, long lastStableOffset) {
        TestHistory current = history.get();
        if (current != null) {
            current.onHighWatermark(broker, topicId, directory, highWatermark);
        }
    }
}
