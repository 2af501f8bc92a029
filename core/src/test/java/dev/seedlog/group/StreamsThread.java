package dev.seedlog.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.group.streams.StreamsGroups;
import dev.seedlog.group.streams.StreamsHeartbeatResult;
import dev.seedlog.machine.RecordingReply;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest.Subtopology;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest.TaskIds;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest.TopicInfo;
import dev.seedlog.wire.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A member of a streams group. It lists its tasks in each heartbeat, and revokes only when a test tells it to. */
final class StreamsThread {

    /** Reads "orders", and keeps a store with the changelog "counts". */
    static final Subtopology COUNTING = Subtopology.builder().subtopologyId("0").sourceTopics(List.of("orders"))
            .stateChangelogTopics(List.of(internal("counts", 0))).build();

    private final GroupScenario scenario;
    private final String id;
    private final StreamsGroupHeartbeatRequest.Builder request;
    private StreamsGroupHeartbeatRequest.Topology topology;
    private StreamsHeartbeatResult result;
    private List<TaskIds> assignedActive = List.of();
    private List<TaskIds> assignedStandby = List.of();
    private List<TaskIds> active = List.of();
    private List<TaskIds> standby = List.of();
    private int epoch;

    StreamsThread(GroupScenario scenario, String id, String processId) {
        this.scenario = scenario;
        this.id = id;
        request = StreamsGroupHeartbeatRequest.builder().groupId(GroupScenario.GROUP).memberId(id).processId(processId)
                .rebalanceTimeoutMs(GroupScenario.REBALANCE_MS);
        topology(0, COUNTING);
    }

    static TopicInfo internal(String name, int partitions) {
        return TopicInfo.builder().name(name).partitions(partitions).build();
    }

    StreamsThread topology(int topologyEpoch, Subtopology... subtopologies) {
        topology = StreamsGroupHeartbeatRequest.Topology.builder().epoch(topologyEpoch)
                .subtopologies(List.of(subtopologies)).build();
        return this;
    }

    StreamsThread with(Consumer<StreamsGroupHeartbeatRequest.Builder> change) {
        change.accept(request);
        return this;
    }

    int epoch() {
        return epoch;
    }

    StreamsThread epoch(int other) {
        epoch = other;
        return this;
    }

    /** Sends a heartbeat whose response is lost. */
    RecordingReply<StreamsHeartbeatResult> send() {
        StreamsGroupHeartbeatRequest heartbeat = request.memberEpoch(epoch).topology(epoch == 0 ? topology : null)
                .activeTasks(active).standbyTasks(standby).warmupTasks(List.of()).build();
        var reply = scenario.submit(
                groups -> groups.of(StreamsGroups.class).heartbeat(heartbeat, (short) 1,
                        new ClientIdentity(id, "/10.0.0.1")));
        scenario.settle();
        return reply;
    }

    ErrorCode tryHeartbeat() {
        RecordingReply<StreamsHeartbeatResult> reply = send();
        if (reply.isRejected()) {
            return reply.rejection().error();
        }
        result = reply.response();
        epoch = response().memberEpoch();
        request.endpointInformationEpoch(response().endpointInformationEpoch());
        if (response().activeTasks() != null) {
            assignedActive = tasks(response().activeTasks());
            assignedStandby = tasks(response().standbyTasks());
            active = Stream.concat(active.stream(), assignedActive.stream()).distinct().toList();
            standby = Stream.concat(standby.stream(), assignedStandby.stream()).distinct().toList();
        }
        return ErrorCode.NONE;
    }

    private static List<TaskIds> tasks(List<StreamsGroupHeartbeatResponse.TaskIds> sent) {
        return sent.stream().flatMap(each -> each.partitions().stream().map(partition -> TaskIds.builder()
                .subtopologyId(each.subtopologyId()).partitions(List.of(partition)).build())).toList();
    }

    StreamsThread heartbeat() {
        assertEquals(ErrorCode.NONE, tryHeartbeat(), id);
        return this;
    }

    StreamsThread revoke() {
        active = assignedActive;
        standby = assignedStandby;
        return this;
    }

    void leave() {
        assignedActive = List.of();
        assignedStandby = List.of();
        revoke().epoch(-1).tryHeartbeat();
        epoch = 0;
    }

    StreamsGroupHeartbeatResponse response() {
        return result.response();
    }

    /** The status codes of the last response. */
    List<Integer> status() {
        return response().status().stream().map(status -> (int) status.statusCode()).toList();
    }

    /** The topics to create after the last heartbeat, such as "counts:2". */
    List<String> missingTopics() {
        return result.missingTopics().stream().map(topic -> topic.name() + ":" + topic.numPartitions()).toList();
    }

    /** The active tasks that it runs, such as "0_1". */
    List<String> active() {
        return names(active);
    }

    List<String> standby() {
        return names(standby);
    }

    private static List<String> names(List<TaskIds> tasks) {
        return tasks.stream().map(task -> task.subtopologyId() + "_" + task.partitions().get(0)).sorted().toList();
    }

    ErrorCode commitInTransaction(int partition, int withEpoch) {
        return new ModernConsumer(scenario, id).commitInTransaction(partition, withEpoch);
    }

    /** Lets members revoke and send heartbeats until all have their targets. */
    static void stabilize(GroupScenario scenario, StreamsThread... members) {
        Stream.of(members).forEach(StreamsThread::heartbeat);
        scenario.pass(GroupScenario.DELAY_MS);
        for (int round = 0; round < 3; round++) {
            Stream.of(members).forEach(member -> member.revoke().heartbeat());
        }
        assertEquals("Stable", scenario.streamsGroup().groupState());
    }
}
