package dev.seedlog.sim.scenario;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.QuorumCalls;
import dev.seedlog.client.admin.QuorumCalls.Quorum;
import dev.seedlog.client.admin.QuorumCalls.Replica;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Scenario steps that inspect and change the voters of the metadata quorum. */
public final class ScenarioVoters {

    private static final String LISTENER = "CONTROLLER";
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int MAX_TRIES = 50;

    private final ScenarioContext context;
    private final ScenarioAdmin admin;

    ScenarioVoters(ScenarioContext context, ScenarioAdmin admin) {
        this.context = context;
        this.admin = admin;
    }

    private Quorum quorum() {
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            ScenarioAdmin.Outcome<Quorum> outcome = admin.call(QuorumCalls.describe());
            if (outcome.error() == ErrorCode.NONE) {
                return requireNonNull(outcome.result());
            }
            context.cluster().runFor(PAUSE);
        }
        throw context.cluster().failure("a controller describes the quorum", "all requests failed");
    }

    /** Adds a controller as a voter, with retries. */
    public ScenarioVoters add(SimulatedNode node) {
        ErrorCode error = ErrorCode.NONE;
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            Quorum quorum = quorum();
            Uuid directory = directory(quorum.observers(), node);
            if (directory == null && directory(quorum.voters(), node) != null) {
                context.cluster().note(node + " votes");
                return this;
            }
            error = directory == null ? ErrorCode.VOTER_NOT_FOUND
                    : admin.call(addition(node, directory)).error();
            context.cluster().runFor(PAUSE);
        }
        throw context.cluster().failure(node + " becomes a voter", error.name());
    }

    private static AdminCall<Void> addition(SimulatedNode node, Uuid directory) {
        return QuorumCalls.addVoter(node.id(), directory, LISTENER, node.controllerAddress());
    }

    /** Removes a voter, with retries. */
    public ScenarioVoters remove(SimulatedNode node) {
        ErrorCode error = ErrorCode.NONE;
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            Uuid directory = directory(quorum().voters(), node);
            if (directory == null) {
                context.cluster().note(node + " is no longer a voter");
                return this;
            }
            error = admin.call(QuorumCalls.removeVoter(node.id(), directory)).error();
            context.cluster().runFor(PAUSE);
        }
        throw context.cluster().failure(node + " is no longer a voter", error.name());
    }

    /** Expects exactly these voters. */
    public ScenarioVoters expect(SimulatedNode... nodes) {
        List<Integer> wanted = Stream.of(nodes).map(SimulatedNode::id).sorted().toList();
        List<Integer> found = quorum().voters().stream().map(Replica::id).sorted().toList();
        if (!found.equals(wanted)) {
            throw context.cluster().failure("the voters are " + wanted, "they are " + found);
        }
        return this;
    }

    private static @Nullable Uuid directory(List<Replica> replicas, SimulatedNode node) {
        return replicas.stream().filter(replica -> replica.id() == node.id() && !replica.directoryId().isZero())
                .max((one, other) -> Long.compare(one.logEndOffset(), other.logEndOffset()))
                .map(Replica::directoryId).orElse(null);
    }
}
