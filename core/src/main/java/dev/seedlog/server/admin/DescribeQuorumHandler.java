package dev.seedlog.server.admin;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.controller.call.TopicNames;
import dev.seedlog.env.Clock;
import dev.seedlog.quorum.MetadataQuorum;
import dev.seedlog.raft.Endpoints;
import dev.seedlog.raft.QuorumDescription;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.DescribeQuorumRequest;
import dev.seedlog.wire.message.DescribeQuorumResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles DescribeQuorum, versions 0 to 2 (KIP-836): returns each metadata log replica's state. Brokers forward the
 * request to the quorum leader. A controller that is not the leader returns NOT_LEADER_OR_FOLLOWER.
 */
final class DescribeQuorumHandler {

    private static final short FIRST_WITH_DIRECTORIES_AND_NODES = 2;

    private final MetadataQuorum quorum;

    DescribeQuorumHandler(MetadataQuorum quorum) {
        this.quorum = quorum;
    }

    void handle(RequestContext context, DescribeQuorumRequest request) {
        QuorumDescription known = quorum.describe();
        List<DescribeQuorumResponse.TopicData> topics = new ArrayList<>();
        for (DescribeQuorumRequest.TopicData topic : request.topics()) {
            List<DescribeQuorumResponse.PartitionData> partitions = new ArrayList<>();
            for (DescribeQuorumRequest.PartitionData partition : topic.partitions()) {
                partitions.add(describe(topic.topicName(), partition.partitionIndex(), known,
                        context.version()));
            }
            topics.add(DescribeQuorumResponse.TopicData.builder().topicName(topic.topicName()).partitions(partitions)
                    .build());
        }
        context.respond(DescribeQuorumResponse.builder().topics(topics)
                .nodes(known == null || context.version() < FIRST_WITH_DIRECTORIES_AND_NODES ? List.of()
                        : nodes(known.voters()))
                .build());
    }

    /** The response if the request fails. */
    static WireMessage failed(DescribeQuorumRequest request, short version, ErrorCode error) {
        return DescribeQuorumResponse.builder().errorCode(error.code())
                .errorMessage(version < FIRST_WITH_DIRECTORIES_AND_NODES ? "" : error.message()).build();
    }

    private DescribeQuorumResponse.PartitionData describe(String topic, int partition,
            @Nullable QuorumDescription known,
            short version) {
        var data = DescribeQuorumResponse.PartitionData.builder().partitionIndex(partition);
        if (!topic.equals(TopicNames.CLUSTER_METADATA) || partition != 0) {
            return data.errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()).build();
        }
        if (known == null) {
            return data.errorCode(ErrorCode.NOT_LEADER_OR_FOLLOWER.code()).build();
        }
        return data.leaderId(known.leaderId()).leaderEpoch(known.leaderEpoch()).highWatermark(known.highWatermark())
                .currentVoters(replicas(known.voters(), version))
                .observers(replicas(known.observers(), version)).build();
    }

    private List<DescribeQuorumResponse.ReplicaState> replicas(List<QuorumDescription.Replica> replicas,
            short version) {
        List<DescribeQuorumResponse.ReplicaState> states = new ArrayList<>(replicas.size());
        for (QuorumDescription.Replica replica : replicas) {
            states.add(DescribeQuorumResponse.ReplicaState.builder().replicaId(replica.key().id())
                    .replicaDirectoryId(version < FIRST_WITH_DIRECTORIES_AND_NODES ? Uuid.ZERO
                            : replica.key().directoryId())
                    .logEndOffset(replica.logEndOffset())
                    .lastFetchTimestamp(wallClock(replica.lastFetchNanos()))
                    .lastCaughtUpTimestamp(wallClock(replica.lastCaughtUpNanos())).build());
        }
        return states;
    }

    /** The addresses of the voters. */
    private static List<DescribeQuorumResponse.Node> nodes(List<QuorumDescription.Replica> voters) {
        List<DescribeQuorumResponse.Node> nodes = new ArrayList<>(voters.size());
        for (QuorumDescription.Replica voter : voters) {
            List<DescribeQuorumResponse.Listener> listeners = new ArrayList<>();
            for (Endpoints.Endpoint each : voter.endpoints().all()) {
                listeners.add(DescribeQuorumResponse.Listener.builder().name(each.listener())
                        .host(each.address().host()).port(each.address().port()).build());
            }
            nodes.add(DescribeQuorumResponse.Node.builder().nodeId(voter.key().id()).listeners(listeners).build());
        }
        return nodes;
    }

    /** Converts the kernel's monotonic time to wall-clock time. */
    private long wallClock(long nanos) {
        Clock clock = quorum.driver().clock();
        return nanos < 0 ? -1 : clock.epochMillis() - Nanos.toMillis(clock.nanoTime() - nanos);
    }
}
