package dev.seedlog.sim.scenario;

import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.admin.AdminListener;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.workload.admin.CommandedAdmin;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An OffsetCommit request that a test scenario sends for a group with no members. The request is not retried. */
public final class ScenarioCommit {

    /** The timeout is longer than a coordinator's. The version is one with topic names. */
    private static final ClientSettings PATIENT =
            new ClientSettings("committer", 100 * ScenarioContext.SECOND, 50 * ScenarioContext.MILLI,
                    ScenarioContext.SECOND, Map.of());

    private final ScenarioContext context;
    private String outcome = "no response";

    ScenarioCommit(ScenarioContext context, @Nullable SimulatedNode pinnedTo, String group, String partition,
            long offset) {
        this.context = context;
        CommandedAdmin admin = new CommandedAdmin(context.workload(), PATIENT);
        var client = context.client("committer", admin);
        if (pinnedTo != null) {
            context.pin(client, pinnedTo);
        }
        admin.call(GroupCalls.commitOffset(group, ScenarioContext.partition(partition), offset),
                new AdminListener<Void>() {
                    @Override
                    public void onDone(@Nullable Void nothing) {
                        outcome = "acknowledged";
                    }

                    @Override
                    public void onFailed(ErrorCode error, @Nullable String message, boolean certain) {
                        outcome = error.name();
                    }
                });
        context.cluster().note("offset " + offset + " of " + partition + " is committed for " + group);
    }

    /** Expects that it is acknowledged. */
    public ScenarioCommit expectAcked() {
        context.cluster().awaitUntil("the offset is committed", () -> outcome.equals("acknowledged"), () -> outcome);
        return this;
    }

    /** Expects that it is not acknowledged for this time. */
    public ScenarioCommit expectNoAck(long forMs) {
        context.cluster().assertHolds(Duration.ofMillis(forMs), "the offset is not committed",
                () -> !outcome.equals("acknowledged"),
                () -> outcome);
        return this;
    }
}
