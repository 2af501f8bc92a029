package dev.seedlog.group.streams;

import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.GroupContext;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.CurrentAssignment;
import dev.seedlog.group.modern.HeartbeatRules;
import dev.seedlog.group.modern.ModernMember;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest;
import dev.seedlog.wire.message.StreamsGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Handles StreamsGroupHeartbeat requests. A heartbeat updates the member's metadata, resolves the topology against the
 * current topics, recomputes the group's target assignment if that is due, and advances the member one reconciliation
 * step towards its target.
 */
final class StreamsGroupHeartbeat {

    private static final short FIRST_VERSION_WITH_MISSING_TAGS = 1;

    private final GroupContext context;
    private final StreamsGroupConfig config;

    StreamsGroupHeartbeat(GroupContext context, StreamsGroupConfig config) {
        this.context = context;
        this.config = config;
    }

    Decision<GroupRecord, StreamsHeartbeatResult> decide(StreamsGroupHeartbeatRequest request, short version,
            ClientIdentity client, DecisionPoint at) {
        StreamsRequests.validate(request);
        DecisionBuilder<GroupRecord> decision = new DecisionBuilder<>(at);
        if (request.memberEpoch() < CurrentAssignment.JOIN_EPOCH) {
            return decision.splittable(leave(request, decision));
        }
        String memberId = request.memberId();
        StreamsDraft draft;
        ModernMember<TaskKey, StreamsMetadata> before;
        if (request.topology() != null) {
            draft = StreamsDraft.toJoin(context, config, request.groupId(), decision);
            draft.join(StreamsRequests.topology(request.topology()));
            before = draft.admit(memberId, request.instanceId(), false);
        } else {
            draft = StreamsDraft.of(context, config, request.groupId(), decision);
            before = draft.group().requireMember(memberId, request.instanceId());
        }
        CurrentAssignment<TaskKey> current = before == null ? CurrentAssignment.none() : before.current();
        Assignment<TaskKey> claimed = StreamsRequests.claimed(request, current);
        HeartbeatRules.requireUnfenced(current, request.memberEpoch(), claimed);
        draft.update(before, memberId,
                StreamsRequests.merge(before == null ? StreamsMetadata.NONE : before.metadata(), request, client));
        if (request.taskOffsets() != null || request.taskEndOffsets() != null) {
            draft.group().setTaskOffsets(memberId, draft.group().taskOffsets(memberId).merge(request));
        }
        ConfiguredTopology configured = draft.refreshTarget();
        ModernMember<TaskKey, StreamsMetadata> member = draft.reconcile(memberId, request.memberEpoch(), claimed);
        if (request.shutdownApplication()) {
            draft.group().requestShutdown(memberId);
        }
        // Topics are created with this client's permissions, so another member's topology must not name them.
        boolean createsTopics = !configured.missing().isEmpty()
                && member.metadata().topologyEpoch() == configured.topology().epoch()
                && draft.group().tryBeginCreation(at.nowNanos());
        draft.renewSession(member);
        draft.finish();
        List<StreamsGroupHeartbeatResponse.Status> status = status(draft.group(), member, configured, at);
        if (version >= FIRST_VERSION_WITH_MISSING_TAGS) {
            addMissingTags(request.groupId(), member.metadata(), status);
        }
        var response = response(request, draft.group(), member).status(status);
        Assignment<TaskKey> assigned = member.current().assigned();
        if (request.memberEpoch() == CurrentAssignment.JOIN_EPOCH || !assigned.equals(current.assigned())
                || member.current().differsFrom(claimed)) {
            response.activeTasks(tasks(assigned, TaskKey.Role.ACTIVE))
                    .standbyTasks(tasks(assigned, TaskKey.Role.STANDBY))
                    .warmupTasks(tasks(assigned, TaskKey.Role.WARMUP));
        }
        return decision.splittable(
                new StreamsHeartbeatResult(response.build(), createsTopics ? configured.missing() : List.of()));
    }

    private StreamsHeartbeatResult leave(StreamsGroupHeartbeatRequest request, DecisionBuilder<GroupRecord> decision) {
        StreamsDraft draft = StreamsDraft.of(context, config, request.groupId(), decision);
        if (request.shutdownApplication()) {
            draft.group().requestShutdown(request.memberId());
        }
        draft.leave(request.memberId(), request.instanceId(), request.memberEpoch());
        draft.finish();
        return new StreamsHeartbeatResult(StreamsGroupHeartbeatResponse.builder().memberId(request.memberId())
                .memberEpoch(request.memberEpoch()).status(List.of()).build(), List.of());
    }

    private StreamsGroupHeartbeatResponse.Builder response(StreamsGroupHeartbeatRequest request, StreamsGroup group,
            ModernMember<TaskKey, StreamsMetadata> member) {
        return StreamsGroupHeartbeatResponse.builder().memberId(member.id()).memberEpoch(member.current().epoch())
                .heartbeatIntervalMs(config.heartbeatIntervalMs(group.id()))
                .taskOffsetIntervalMs(config.taskOffsetIntervalMs(group.id()))
                .acceptableRecoveryLag(config.acceptableRecoveryLag(group.id()))
                .endpointInformationEpoch(group.endpointsEpoch())
                .partitionsByUserEndpoint(request.endpointInformationEpoch() == group.endpointsEpoch() ? null
                        : InteractiveQueryEndpoints.of(group, context.env().topics().topics()));
    }

    private static List<StreamsGroupHeartbeatResponse.Status> status(StreamsGroup group,
            ModernMember<TaskKey, StreamsMetadata> member, ConfiguredTopology configured, DecisionPoint at) {
        List<StreamsGroupHeartbeatResponse.Status> status = new ArrayList<>(0);
        if (member.metadata().topologyEpoch() < configured.topology().epoch()) {
            status.add(
                    StreamsStatus.STALE_TOPOLOGY.with("The member's topology epoch " + member.metadata().topologyEpoch()
                            + " is behind the group's topology epoch " + configured.topology().epoch() + "."));
        }
        if (group.isTargetStale()) {
            status.add(StreamsStatus.ASSIGNMENT_DELAYED.with("Assignment delayed due to the configured "
                    + (group.isDelayed(at.nowNanos()) ? "initial rebalance delay." : "assignment interval.")));
        }
        if (configured.status() != null) {
            status.add(configured.status());
        }
        if (group.shutdownRequester() != null) {
            status.add(StreamsStatus.SHUTDOWN_APPLICATION.with("Member " + group.shutdownRequester()
                    + " has failed, and has asked the whole application to shut down."));
        }
        return status;
    }

    private void addMissingTags(String groupId, StreamsMetadata member,
            List<StreamsGroupHeartbeatResponse.Status> status) {
        Set<String> missing = new LinkedHashSet<>(config.requiredTags(groupId));
        member.tags().forEach(tag -> missing.remove(tag.key()));
        if (!missing.isEmpty()) {
            status.add(StreamsStatus.MISSING_CLIENT_TAGS.with("The member is missing the client tags " + missing
                    + ". Set client.tag.KEY for each in the application."));
        }
    }

    private static List<StreamsGroupHeartbeatResponse.TaskIds> tasks(Assignment<TaskKey> tasks, TaskKey.Role role) {
        return TaskKey.map(tasks, role, (id, partitions, epochs) -> StreamsGroupHeartbeatResponse.TaskIds.builder()
                .subtopologyId(id).partitions(partitions).build());
    }
}
