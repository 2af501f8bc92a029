package dev.seedlog.node.startup;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs what a node is waiting for when startup is slow. The first warning appears 5 seconds into a startup step, and is
 * repeated every minute until the step completes. Also aborts startup if {@code server.max.startup.time.ms} is
 * exceeded.
 */
public final class StartupReporter {

    private static final Logger LOG = LoggerFactory.getLogger(StartupReporter.class);
    private static final long FIRST_NANOS = Nanos.ofSeconds(5);
    private static final long NEXT_NANOS = Nanos.ofSeconds(60);

    private final Clock clock;
    private final Timers timers;
    private final Timer timer;
    private final Supplier<String> waitingFor;
    private final Consumer<String> observer;
    private @Nullable Timer limit;
    private long beganNanos;

    /**
     * Creates an inactive reporter.
     *
     * @param waitingFor describes what the current step is waiting for and what the operator can do
     * @param observer receives each report
     */
    public StartupReporter(Clock clock, Timers timers, Supplier<String> waitingFor, Consumer<String> observer) {
        this.clock = clock;
        this.timers = timers;
        this.timer = timers.create("startup report", this::report);
        this.waitingFor = waitingFor;
        this.observer = observer;
    }

    /** Calls {@code onTimeout} with an error message unless startup completes within {@code limitMs} from now. */
    public void limitTo(long limitMs, Consumer<String> onTimeout) {
        if (limitMs < Long.MAX_VALUE) {
            limit = timers.create("startup limit", () -> onTimeout.accept("the node is not ready after"
                    + " server.max.startup.time.ms=" + limitMs + "; it was waiting for " + waitingFor.get()));
            limit.startIn(Nanos.ofMillis(limitMs));
        }
    }

    /** Restarts the warning timer for a new startup step, or stops the timers once startup is over. */
    public void onState(BootState state) {
        if (state.ordinal() < BootState.SERVING.ordinal()) {
            beganNanos = clock.nanoTime();
            timer.startIn(FIRST_NANOS);
        } else {
            timer.stop();
            if (limit != null) {
                limit.stop();
            }
        }
    }

    private void report() {
        String what = waitingFor.get();
        LOG.warn("the node is not ready: for {} s it has been waiting for {}",
                Nanos.toMillis(clock.nanoTime() - beganNanos) / 1_000, what);
        observer.accept(what);
        timer.startIn(NEXT_NANOS);
    }
}
