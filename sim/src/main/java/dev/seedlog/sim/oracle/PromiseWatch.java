package dev.seedlog.sim.oracle;

import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.Subject;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks that no coordinator or controller sends a response or a marker before its record is committed. So a run shows
 * such a bug even if no fault hits the gap. {@link ReplicaWatch} and {@link QuorumWatch} check that the record stays.
 */
final class PromiseWatch {

    private final ServerCluster cluster;
    private final MetadataReplay replay;
    private final Recorder recorder;
    private final Set<Promise> kept = new HashSet<>();

    PromiseWatch(ServerCluster cluster, MetadataReplay replay, Recorder recorder) {
        this.cluster = cluster;
        this.replay = replay;
        this.recorder = recorder;
    }

    /** A record of a coordinator is committed. */
    void onCommitted(Event record) {
        kept.addAll(Promise.keptBy(record));
    }

    /** Checks a message that a node has sent. */
    void onSent(Exchange sent) {
        CoordinatorPromises ofCoordinator =
                new CoordinatorPromises(cluster.metadata().newest(), promise -> check(sent, promise));
        WireMessage response = sent.response();
        if (response == null) {
            ofCoordinator.inRequest(sent.request());
        } else if (isSuccess(response)) {
            ofCoordinator.inResponse(sent.request(), response);
            if (ControllerPromises.APIS.contains(sent.api()) && replay.isComplete()) {
                new ControllerPromises(replay.since(sent.requestNanos()),
                        fact -> report(sent, Scope.of(Subject.METADATA_LOG), fact))
                        .check(sent.request(), response);
            }
        }
    }

    private static boolean isSuccess(WireMessage response) {
        boolean[] hasError = {false};
        response.countErrors(code -> hasError[0] |= code != ErrorCode.NONE.code());
        return !hasError[0];
    }

    /** Beyond the budget, offsets are used again, and their later records may escape the oracle. */
    private void check(Exchange sent, Promise promise) {
        if (!kept.contains(promise) && !recorder.isBeyondBudget()) {
            boolean isOfGroup = promise.subject().kind() == Subject.Kind.GROUP;
            report(sent, Scope.of(isOfGroup ? promise.subject() : Subject.transaction("")), promise.toString());
        }
    }

    private void report(Exchange sent, Scope scope, String fact) {
        recorder.broken("uncommitted-promise", scope, "the " + sent.api().apiName()
                + (sent.response() == null ? " request of " : " response of ") + sent.sender() + " confirms " + fact
                + ", but no such record is committed yet");
    }
}
