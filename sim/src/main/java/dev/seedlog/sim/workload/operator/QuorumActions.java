package dev.seedlog.sim.workload.operator;

import static java.util.Objects.requireNonNull;

import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.client.admin.QuorumCalls;
import dev.seedlog.client.admin.QuorumCalls.Quorum;
import dev.seedlog.client.admin.QuorumCalls.Replica;
import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.workload.client.Expected;
import dev.seedlog.sim.workload.client.KnownVoters;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.plan.ClusterAction;
import dev.seedlog.sim.workload.plan.ClusterPlan;
import dev.seedlog.wire.ErrorCode;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Simulated operator actions that change the metadata quorum's voters. */
final class QuorumActions {

    private static final String LISTENER = "CONTROLLER";
    /** Errors that only mean "not now": the leader is new or unknown, or another change is pending. */
    private static final Set<ErrorCode> NOT_NOW = EnumSet.of(ErrorCode.REQUEST_TIMED_OUT, ErrorCode.NOT_CONTROLLER,
            ErrorCode.NOT_LEADER_OR_FOLLOWER, ErrorCode.BROKER_NOT_AVAILABLE, ErrorCode.NETWORK_EXCEPTION);

    private final Workload workload;
    private final AdminClient admin;
    private final RandomSource random;
    private final ClusterPlan.Shape shape;
    private final KnownVoters voters;

    QuorumActions(Workload workload, AdminClient admin, RandomSource random, ClusterPlan.Shape shape) {
        this.workload = workload;
        this.admin = admin;
        this.random = random;
        this.shape = shape;
        this.voters = workload.clusterWork().voters();
    }

    /** Adds a controller that has fetched recently as a voter. */
    void addVoter() {
        quorum(quorum -> {
            if (voters.hasLost()) {
                removeLost(quorum);
                return;
            }
            List<Replica> candidates = quorum.observers().stream()
                    .filter(each -> shape.controllers().containsKey(each.id()) && !each.directoryId().isZero()
                            && !voters.isGone(each.directoryId())
                            && quorum.voters().stream().noneMatch(voter -> voter.id() == each.id()))
                    .toList();
            if (!candidates.isEmpty()) {
                Replica generated = candidates.get(random.nextInt(candidates.size()));
                change("making " + generated.id() + " a voter",
                        QuorumCalls.addVoter(generated.id(), generated.directoryId(),
                                LISTENER, requireNonNull(shape.controllers().get(generated.id()))),
                        ErrorCode.DUPLICATE_VOTER,
                        ClusterAction.ADD_VOTER, () -> voters.added(generated.id()));
            }
        });
    }

    /** Removes a voter, perhaps the leader, unless too few would be left. */
    void removeVoter() {
        quorum(quorum -> {
            if (voters.hasLost()) {
                removeLost(quorum);
            } else if (quorum.voters().size() > shape.minVoters()
                    && (shape.minVoters() == 1 || voters.isSettled())) {
                remove(quorum.voters().get(random.nextInt(quorum.voters().size())));
            }
        });
    }

    /**
     * Removes the voter that has lost its disk. The same node with its new disk is another replica, and may be added
     * later (KIP-853).
     */
    void removeLost() {
        if (voters.hasLost() && !voters.isChanging()) {
            quorum(this::removeLost);
        }
    }

    private void removeLost(Quorum quorum) {
        int lost = voters.lost();
        Optional<Replica> voter = quorum.voters().stream().filter(each -> each.id() == lost).findFirst();
        if (voter.isEmpty()) {
            if (isCommitted(quorum)) {
                voters.replaced(lost);
            }
        } else if (!voters.isChanging()) {
            voters.gone(voter.get().directoryId());
            remove(voter.get());
        }
    }

    /** DescribeQuorum shows the latest voter set. An election can undo that set until it is committed. */
    private static boolean isCommitted(Quorum quorum) {
        return quorum.voters().stream().allMatch(voter -> voter.logEndOffset() <= quorum.highWatermark());
    }

    /** Removes a voter. The quorum may have changed since it was described. */
    private void remove(Replica voter) {
        change("removing voter " + voter.id(), QuorumCalls.removeVoter(voter.id(), voter.directoryId()),
                ErrorCode.VOTER_NOT_FOUND, ClusterAction.REMOVE_VOTER,
                () -> voters.removed(voter.id()));
    }

    private void change(String what, AdminCall<Void> call, ErrorCode alreadyDone,
            ClusterAction action, Runnable then) {
        Set<ErrorCode> allowed = EnumSet.copyOf(NOT_NOW);
        allowed.add(alreadyDone);
        if (action == ClusterAction.REMOVE_VOTER) {
            // Only one voter may be left by now.
            allowed.add(ErrorCode.INVALID_REQUEST);
        }
        voters.asked();
        admin.callOnce(call, new Expected<>(workload.recorder(), what, allowed, done -> {
            then.run();
            workload.clusterWork().did(action);
        }, (error, certain) -> {
            if (error == alreadyDone) {
                // An earlier attempt has succeeded without a response, because only this client changes the voters.
                then.run();
            } else {
                voters.failed(certain);
            }
        }));
    }

    /**
     * Describes the quorum. The response is ignored if a voter has lost its disk since the request: a delayed one may
     * be from before that voter was added, so that it seems to be removed.
     */
    private void quorum(Consumer<Quorum> then) {
        int lossesBefore = voters.losses();
        admin.call(QuorumCalls.describe(), new Expected<>(workload.recorder(), "describing the quorum",
                EnumSet.copyOf(NOT_NOW), found -> {
                    workload.clusterWork().sawVoters(found.voters().size());
                    if (voters.losses() == lossesBefore) {
                        then.accept(found);
                    }
                }, (error, certain) -> {}));
    }
}
