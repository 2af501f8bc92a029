package dev.seedlog.env;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.env.plugin.Plugin;
import dev.seedlog.env.plugin.PluginException;
import dev.seedlog.env.plugin.Plugins;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls one plugin from one shard. Every call completes within {@link #TIMEOUT_SECONDS}, including the time that it
 * waits for a thread. A result that arrives after the timeout is discarded.
 *
 * @param <P> the interface that the plugin implements
 */
public final class PluginCaller<P extends Plugin> {

    /**
     * Shorter than the default request timeout of Kafka's clients, so that they receive an error that names the cause.
     */
    public static final int TIMEOUT_SECONDS = 10;

    private static final Logger LOG = LoggerFactory.getLogger(PluginCaller.class);

    private final ShardEnv env;
    private final String name;
    private final Class<P> type;
    private final RepeatedEvents timeouts = new RepeatedEvents(LOG::warn);

    /** A call whose result is still expected. */
    @FunctionalInterface
    public interface Pending {
        /** Stands for a call that was never started. */
        Pending NONE = () -> {};

        /** Discards the call's result. Has no effect if the call has completed. */
        void abandon();
    }

    /** The plugin must have been {@linkplain Plugins#load loaded} before the first call. */
    public PluginCaller(ShardEnv env, PluginConfig config, Class<P> type) {
        this.env = env;
        this.name = config.name();
        this.type = type;
    }

    /** Runs a task. Unless the call is abandoned, exactly one callback runs, in a later event loop iteration. */
    public <T> Pending call(Plugins.Task<P, T> task, Consumer<T> onResult, Consumer<PluginException> onFailure) {
        return new TimedCall<>(task, onResult, onFailure);
    }

    /** Passes on the first outcome of a task: its result, its failure or the timeout. */
    private final class TimedCall<T> implements Pending {
        private final Timer timeout = env.timers().create("plugin call", this::onTimeout);
        private final Plugins.Submission submission;
        /** The callbacks are null once the call has completed, so that a hung task does not retain its caller. */
        private @Nullable Consumer<T> onResult;
        private @Nullable Consumer<PluginException> onFailure;

        TimedCall(Plugins.Task<P, T> task, Consumer<T> onResult, Consumer<PluginException> onFailure) {
            this.onResult = onResult;
            this.onFailure = onFailure;
            this.submission = env.network().plugins().submit(name, plugin -> task.run(type.cast(plugin)),
                    result -> complete(this.onResult, result), failure -> complete(this.onFailure, failure));
            timeout.startIn(Nanos.ofSeconds(TIMEOUT_SECONDS));
        }

        private <V> void complete(@Nullable Consumer<V> callback, V outcome) {
            timeout.stop();
            onResult = null;
            onFailure = null;
            if (callback != null) {
                callback.accept(outcome);
            }
        }

        /** A running task is only interrupted at its timeout, so that clients cannot interrupt plugins at will. */
        @Override
        public void abandon() {
            if (onResult != null && submission.tryWithdraw()) {
                timeout.stop();
            }
            onResult = null;
            onFailure = null;
        }

        private void onTimeout() {
            String problem = name + " did not return within " + TIMEOUT_SECONDS + " s";
            timeouts.add(env.clock().nanoTime(), "The " + problem,
                    "; " + (submission.tryWithdraw() ? "all of its threads were busy" : submission.interrupt()));
            complete(onFailure, PluginException.retriable("the " + problem));
        }
    }
}
