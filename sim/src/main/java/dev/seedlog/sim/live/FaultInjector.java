package dev.seedlog.sim.live;

import dev.seedlog.env.ShardEnv;
import dev.seedlog.sim.workload.history.Recorder;
import org.jspecify.annotations.Nullable;

/** Injects faults into a cluster during a workload. All methods are called on the clients' event loop thread. */
public interface FaultInjector {

    /** Injects nothing. */
    FaultInjector NONE = new FaultInjector() {
        @Override
        public void begin(ShardEnv env, Recorder recorder) {
        }

        @Override
        public void end() {
        }

        @Override
        public @Nullable String unhealed() {
            return null;
        }
    };

    /**
     * Called when the clients start.
     *
     * @param env the environment of their shard
     * @param recorder records the faults and violations
     */
    void begin(ShardEnv env, Recorder recorder);

    /** Ends all faults. */
    void end();

    /** Describes what has not recovered yet; null if nothing is left. */
    @Nullable String unhealed();
}
