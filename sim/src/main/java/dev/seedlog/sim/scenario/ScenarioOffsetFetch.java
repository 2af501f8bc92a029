package dev.seedlog.sim.scenario;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.wire.ErrorCode;

/** An OffsetFetch request that a test scenario sends for one partition. The request is not retried. */
public final class ScenarioOffsetFetch {

    private final ScenarioContext context;
    private final String what;
    private final ScenarioAdmin.Outcome<Long> outcome;

    ScenarioOffsetFetch(ScenarioContext context, SimulatedNode pinnedTo, String group, String name) {
        this.context = context;
        this.what = "the committed offset of " + name + " for " + group;
        TopicPartition partition = ScenarioContext.partition(name);
        this.outcome = new ScenarioAdmin(context, pinnedTo).call(GroupCalls.committedOffset(group, partition,
                requireNonNull(context.image().topics().topic(partition.topic())).id()));
    }

    /** Expects this offset. */
    public void expectOffset(long offset) {
        expect(String.valueOf(offset));
    }

    /** Expects this error. */
    public void expectError(ErrorCode error) {
        expect(error.name());
    }

    private void expect(String expected) {
        String seen = outcome.error() == ErrorCode.NONE ? requireNonNull(outcome.result()).toString()
                : outcome.error().name();
        if (!seen.equals(expected)) {
            throw context.cluster().failure(what + " is " + expected, seen);
        }
    }
}
