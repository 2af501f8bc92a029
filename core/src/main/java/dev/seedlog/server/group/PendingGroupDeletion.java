package dev.seedlog.server.group;

import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.env.Faults;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.machine.GroupStateMachine;
import dev.seedlog.machine.Command;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.Reply;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.TurnBudget;
import dev.seedlog.request.TurnBudget.Progress;
import dev.seedlog.server.service.ResultCollector;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DeleteGroupsRequest;
import dev.seedlog.wire.message.DeleteGroupsResponse;
import dev.seedlog.wire.message.DeleteGroupsResponse.DeletableGroupResult;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * Deletes the groups of a DeleteGroups request. Each committed offset needs a tombstone, so the groups are spread over
 * event loop iterations ({@link TurnBudget}). Each group is checked and deleted in one step. The connection reads no
 * later request in the meantime, because that request could overtake the deletion.
 */
final class PendingGroupDeletion implements TurnBudget.Task {

    /** The work for a group apart from its records. */
    private static final long WORK_PER_GROUP = 10_000;

    private final RequestContext context;
    private final CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators;
    private final ShareStateChanges shareStates;
    private final TurnBudget budget;
    private final Iterator<String> remaining;
    private final ResultCollector<List<DeletableGroupResult>> results;

    PendingGroupDeletion(RequestContext context, DeleteGroupsRequest request,
            CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators, ShareStateChanges shareStates,
            TurnBudget budget) {
        this.context = context;
        this.coordinators = coordinators;
        this.shareStates = shareStates;
        this.budget = budget;
        this.remaining = new LinkedHashSet<>(request.groupsNames()).iterator();
        this.results = new ResultCollector<>(context, parts -> context.respond(
                DeleteGroupsResponse.builder().results(parts.stream().flatMap(List::stream).toList()).build()));
    }

    /** Deletes the first groups, and defers the others. */
    void begin(Faults faults) {
        // The rare path waits for a later event loop iteration, as most groups of a large request do.
        budget.deferRequest(context, this, faults.at("group.deletion.deferred") ? Progress.NEXT_STEP : attempt());
    }

    @Override
    public Progress attempt() {
        context.resume(this::deleteNext);
        return remaining.hasNext() && !context.responded() ? Progress.NEXT_STEP : Progress.COMPLETE;
    }

    @Override
    public Progress slice() {
        return attempt();
    }

    private void deleteNext() {
        while (remaining.hasNext() && !budget.isSpent()) {
            delete(remaining.next());
        }
        if (!remaining.hasNext()) {
            results.allAsked();
        }
    }

    private void delete(String groupId) {
        budget.spend(WORK_PER_GROUP);
        Reply<List<DeletableGroupResult>> reply = results.next(rejection -> List.of(
                DeletableGroupResult.builder().groupId(groupId).errorCode(rejection.error().code()).build()));
        deleteStateAndGroup(groupId, reply, coordinators, shareStates, budget);
    }

    /** Static, so that a wait for the share coordinators does not keep the request after a disconnection. */
    private static void deleteStateAndGroup(String groupId, Reply<List<DeletableGroupResult>> reply,
            CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators, ShareStateChanges shareStates,
            TurnBudget budget) {
        shareStates.deleteAll(groupId,
                hasDeletedState -> coordinators.submit(groupId,
                        groups -> spending(budget, groups.delete(List.of(groupId))),
                        hasDeletedState ? ignoringNewMembers(reply) : reply),
                reply);
    }

    private static <A> Command<GroupRecord, A> spending(TurnBudget budget, Command<GroupRecord, A> command) {
        return at -> {
            Decision<GroupRecord, A> decision = command.decide(at);
            budget.spend(Decision.WORK_PER_RECORD * decision.records().size());
            return decision;
        };
    }

    /**
     * A member can join a share group while its offsets are being deleted. NON_EMPTY_GROUP would wrongly imply that the
     * offsets still exist, so the deletion succeeds, as if the member had joined a new group afterwards.
     */
    private static Reply<List<DeletableGroupResult>> ignoringNewMembers(Reply<List<DeletableGroupResult>> reply) {
        return reply.forStep(results -> reply.respond(results.stream()
                .map(result -> result.errorCode() == ErrorCode.NON_EMPTY_GROUP.code()
                        ? DeletableGroupResult.builder().groupId(result.groupId()).build()
                        : result)
                .toList()));
    }
}
