package dev.seedlog.server.group;

import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.env.Clock;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.machine.GroupStateMachine;
import dev.seedlog.group.share.ShareGroups;
import dev.seedlog.group.share.StateChange;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.server.service.ShareStateClient;
import dev.seedlog.share.ShareState;
import dev.seedlog.share.StateApi;
import dev.seedlog.share.StateApis;
import dev.seedlog.share.StateItem;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to initialize or delete share partition state ({@link StateChange}) to the share coordinators, and
 * records the results in the group coordinator.
 */
final class ShareStateChanges {

    private static final Logger LOG = LoggerFactory.getLogger(ShareStateChanges.class);

    private final CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators;
    private final ShareStateClient states;
    private final Clock clock;
    private final RepeatedEvents warnings = new RepeatedEvents(LOG::warn);

    ShareStateChanges(CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators, ShareStateClient states,
            Clock clock) {
        this.coordinators = coordinators;
        this.states = states;
        this.clock = clock;
    }

    /**
     * Runs a change to its end, also if its client disconnects.
     *
     * @param user the user who is charged for new state
     * @param reply receives the result of each partition, when the group has recorded them
     */
    void run(StateChange change, @Nullable String user, Reply<SortedMap<TopicPartitionId, StateItem>> reply) {
        SortedMap<TopicPartitionId, ShareState> sent = new TreeMap<>();
        change.startOffsets().forEach((id, offset) -> sent.put(id, ShareState.initial(change.stateEpoch(), offset)));
        Consumer<SortedMap<TopicPartitionId, StateItem>> end = results -> {
            Set<TopicPartitionId> failed = new TreeSet<>();
            results.values().stream().filter(each -> each.rejection() != null).forEach(each -> failed.add(each.id()));
            coordinators.submit(change.groupId(), groups -> groups.of(ShareGroups.class).end(change, failed),
                    Reply.<Void>of(nothing -> reply.respond(results), reply::reject));
        };
        switch (change.kind()) {
            case INITIALIZE -> send(StateApis.INITIALIZE, change, sent, user, end);
            case DELETE -> send(StateApis.DELETE, change, sent, user, end);
            case REPAIR -> send(StateApis.SUMMARY, change, sent, null,
                    summaries -> recreateMissing(change, summaries, user, end));
        }
    }

    /**
     * Sends a change's requests, and retries them only until the next change begins or this coordinator resigns.
     * DeleteShareGroupState has no epoch, so a later retry could delete state that has been initialized again.
     */
    private void send(StateApi<?, ?> api, StateChange change, SortedMap<TopicPartitionId, ShareState> sent,
            @Nullable String user, Consumer<SortedMap<TopicPartitionId, StateItem>> then) {
        states.callAll(api, change.groupId(), sent, user,
                () -> coordinators.test(change.groupId(), groups -> groups.of(ShareGroups.class).isRunning(change)),
                then);
    }

    /**
     * Initializes the partitions whose summary shows no state. A deposed share coordinator may return a stale summary,
     * so the request has the lowest state epoch, which any existing state fences. The partitions restart at the log
     * start offset, because {@code share.auto.offset.reset=latest} would skip the records that were not processed yet.
     */
    private void recreateMissing(StateChange change, SortedMap<TopicPartitionId, StateItem> results,
            @Nullable String user, Consumer<SortedMap<TopicPartitionId, StateItem>> then) {
        SortedMap<TopicPartitionId, ShareState> missing = new TreeMap<>();
        results.forEach((id, summary) -> {
            ShareState state = summary.state();
            if (summary.rejection() == null && state.stateEpoch() == 0 && state.leaderEpoch() == 0
                    && state.startOffset() == ShareState.UNSET) {
                missing.put(id, ShareState.initial(0, 0));
            }
        });
        send(StateApis.INITIALIZE, change, missing, user, created -> {
            long count = created.values().stream().filter(each -> each.rejection() == null).count();
            if (count > 0) {
                LOG.warn("Group {}: the state of {} share partitions was missing from __share_group_state. That "
                        + "topic may have been deleted, or an earlier deletion of the group's offsets took effect late."
                        + " The partitions restart at the log start offset, so records may be delivered again; "
                        + "to choose another position, use `seedlog group seek`", change.groupId(), count);
            }
            results.putAll(created);
            then.accept(results);
        });
    }

    /** Runs a state change that a heartbeat triggered. If the change fails, a later heartbeat retries it. */
    void runUnattended(StateChange change, String user) {
        run(change, user, Reply.of(results -> firstError(results.values()).ifPresent(error -> warnings.add(
                clock.nanoTime(),
                (change.kind() == StateChange.Kind.REPAIR ? "Failed to verify or recreate share partition state: "
                        : "Failed to initialize share partitions, so they cannot be assigned yet: ") + error.error(),
                " (group " + change.groupId() + (error.message() == null ? ")" : "; " + error.message() + ")"))),
                rejection -> LOG.debug(
                        "Group {}: failed to record share partition initialization: {}", change.groupId(), rejection)));
    }

    /** Deletes all share state of an empty share group. {@code then} is told whether there was any such state. */
    void deleteAll(String groupId, Consumer<Boolean> then, Reply<?> reply) {
        coordinators.submit(groupId, groups -> groups.of(ShareGroups.class).deleteAllOffsets(groupId),
                reply.forStep(needed -> needed.ifPresentOrElse(
                        change -> run(change, null, reply.forStep(results -> firstError(results.values())
                                .ifPresentOrElse(reply::reject, () -> then.accept(true)))),
                        () -> then.accept(false))));
    }

    static Optional<Rejection> firstError(Collection<StateItem> results) {
        return results.stream().map(StateItem::rejection).filter(Objects::nonNull).findFirst();
    }
}
