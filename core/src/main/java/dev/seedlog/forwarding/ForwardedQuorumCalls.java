package dev.seedlog.forwarding;

import dev.seedlog.controller.call.CallContext;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DescribeQuorumRequest;
import dev.seedlog.wire.message.DescribeQuorumResponse;
import java.util.ArrayList;
import java.util.List;

/** Defines how DescribeQuorum (versions 0 to 2, KIP-836) is forwarded to the metadata quorum leader. */
public final class ForwardedQuorumCalls {

    /** Describes the quorum. The leader itself does not send it. */
    public static final ControllerCall<DescribeQuorumRequest, DescribeQuorumResponse> DESCRIBE_QUORUM =
            new DescribeQuorum();

    private ForwardedQuorumCalls() {
    }

    private static final class DescribeQuorum extends ControllerCall<DescribeQuorumRequest, DescribeQuorumResponse> {

        DescribeQuorum() {
            super(Api.DESCRIBE_QUORUM, DescribeQuorumRequest::read, DescribeQuorumResponse::read);
        }

        /** This node became the leader while the request waited. The client retries and gets a response. */
        @Override
        protected Decision<MetadataRecord, DescribeQuorumResponse> decide(CallContext call,
                DescribeQuorumRequest request) {
            return Decision.immediate(rejected(request, call.version(),
                    Rejection.of(ErrorCode.NOT_LEADER_OR_FOLLOWER)));
        }

        @Override
        public DescribeQuorumResponse rejected(DescribeQuorumRequest request, short version, Rejection rejection) {
            List<DescribeQuorumResponse.TopicData> topics = new ArrayList<>();
            for (DescribeQuorumRequest.TopicData topic : request.topics()) {
                List<DescribeQuorumResponse.PartitionData> partitions = new ArrayList<>();
                for (DescribeQuorumRequest.PartitionData partition : topic.partitions()) {
                    partitions.add(DescribeQuorumResponse.PartitionData.builder()
                            .partitionIndex(partition.partitionIndex()).errorCode(rejection.error().code())
                            .errorMessage(rejection.message()).build());
                }
                topics.add(DescribeQuorumResponse.TopicData.builder().topicName(topic.topicName())
                        .partitions(partitions).build());
            }
            return DescribeQuorumResponse.builder().topics(topics).build();
        }

        /** A replica that is not the leader is no active controller either. */
        @Override
        public short error(DescribeQuorumResponse response) {
            for (DescribeQuorumResponse.TopicData topic : response.topics()) {
                for (DescribeQuorumResponse.PartitionData partition : topic.partitions()) {
                    if (partition.errorCode() == ErrorCode.NOT_LEADER_OR_FOLLOWER.code()) {
                        return ErrorCode.NOT_CONTROLLER.code();
                    }
                }
            }
            return response.errorCode();
        }
    }
}
