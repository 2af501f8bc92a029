package dev.seedlog.replica.metrics;

import dev.seedlog.env.Clock;
import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;

/**
 * Counts ISR changes for the partitions that a shard leads. The leader proposes most changes, but the controller
 * removes a fenced broker from the ISR without a proposal.
 */
public final class IsrMeters {

    private final Meter expands;
    private final Meter shrinks;
    private final Meter failures;

    /** Creates the meters. */
    public IsrMeters(Clock clock) {
        this.expands = new Meter("expands", clock::nanoTime);
        this.shrinks = new Meter("shrinks", clock::nanoTime);
        this.failures = new Meter("failedUpdates", clock::nanoTime);
    }

    /** The controller has committed an ISR of this size. */
    public void changed(int sizeBefore, int size) {
        if (size > sizeBefore) {
            expands.mark();
        } else if (size < sizeBefore) {
            shrinks.mark();
        }
    }

    /** The controller has rejected a change. */
    public void failed() {
        failures.mark();
    }

    /** Reports the changes. */
    public void report(MetricReport report) {
        report.add(MetricName.of("kafka.server", "ReplicaManager", "IsrExpandsPerSec"), expands);
        report.add(MetricName.of("kafka.server", "ReplicaManager", "IsrShrinksPerSec"), shrinks);
        report.add(MetricName.of("kafka.server", "ReplicaManager", "FailedIsrUpdatesPerSec"), failures);
    }
}
