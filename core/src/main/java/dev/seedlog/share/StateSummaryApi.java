package dev.seedlog.share;

import dev.seedlog.machine.Command;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ReadShareGroupStateSummaryRequest;
import dev.seedlog.wire.message.ReadShareGroupStateSummaryRequest.PartitionData;
import dev.seedlog.wire.message.ReadShareGroupStateSummaryRequest.ReadStateSummaryData;
import dev.seedlog.wire.message.ReadShareGroupStateSummaryResponse;
import dev.seedlog.wire.message.ReadShareGroupStateSummaryResponse.PartitionResult;
import dev.seedlog.wire.message.ReadShareGroupStateSummaryResponse.ReadStateSummaryResult;
import java.util.List;

/**
 * The ReadShareGroupStateSummary API, which returns a share partition's state without the state batches. Version 1 adds
 * the delivery complete count, which is needed to compute the lag.
 */
final class StateSummaryApi extends StateApi<ReadShareGroupStateSummaryRequest, ReadShareGroupStateSummaryResponse> {

    StateSummaryApi() {
        super(Api.READ_SHARE_GROUP_STATE_SUMMARY, ReadShareGroupStateSummaryRequest::read,
                ReadShareGroupStateSummaryResponse::read, ReadShareGroupStateSummaryRequest::groupId);
    }

    @Override
    public Command<ShareRecord, ShareState> command(ShareStateMachine machine, SharePartitionKey key, StateItem sent) {
        return machine.summarize(key);
    }

    @Override
    public ReadShareGroupStateSummaryRequest request(String groupId, List<StateItem> items) {
        return ReadShareGroupStateSummaryRequest.builder().groupId(groupId).topics(byTopic(items,
                item -> PartitionData.builder().partition(item.partition()).build(),
                (id, partitions) -> ReadStateSummaryData.builder().topicId(id).partitions(partitions).build())).build();
    }

    @Override
    public List<StateItem> items(ReadShareGroupStateSummaryRequest request) {
        return flatten(request.topics(), ReadStateSummaryData::partitions,
                (topic, each) -> StateItem.of(topic.topicId(), each.partition(), ShareState.NONE));
    }

    @Override
    public ReadShareGroupStateSummaryResponse response(List<StateItem> results) {
        return ReadShareGroupStateSummaryResponse.builder().results(byTopic(results,
                item -> PartitionResult.builder().partition(item.partition()).errorCode(item.errorCode())
                        .errorMessage(item.errorMessage()).stateEpoch(item.state().stateEpoch())
                        .leaderEpoch(item.state().leaderEpoch()).startOffset(item.state().startOffset())
                        .deliveryCompleteCount(item.state().deliveryCompleteCount()).build(),
                (id, partitions) -> ReadStateSummaryResult.builder().topicId(id).partitions(partitions).build()))
                .build();
    }

    @Override
    public List<StateItem> results(ReadShareGroupStateSummaryResponse response) {
        return flatten(response.results(), ReadStateSummaryResult::partitions,
                (topic, each) -> StateItem.of(topic.topicId(), each.partition(),
                        new ShareState(each.stateEpoch(), each.leaderEpoch(), each.startOffset(),
                                each.deliveryCompleteCount(), List.of()),
                        each.errorCode(), each.errorMessage()));
    }
}
