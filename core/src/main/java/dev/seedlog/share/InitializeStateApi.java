package dev.seedlog.share;

import dev.seedlog.machine.Command;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.extension.ShareUserField;
import dev.seedlog.wire.message.InitializeShareGroupStateRequest;
import dev.seedlog.wire.message.InitializeShareGroupStateRequest.InitializeStateData;
import dev.seedlog.wire.message.InitializeShareGroupStateRequest.PartitionData;
import dev.seedlog.wire.message.InitializeShareGroupStateResponse;
import dev.seedlog.wire.message.InitializeShareGroupStateResponse.InitializeStateResult;
import dev.seedlog.wire.message.InitializeShareGroupStateResponse.PartitionResult;
import java.util.List;

/** The InitializeShareGroupState API, which the group coordinator uses to create or reset a share partition. */
final class InitializeStateApi extends StateApi<InitializeShareGroupStateRequest, InitializeShareGroupStateResponse> {

    InitializeStateApi() {
        super(Api.INITIALIZE_SHARE_GROUP_STATE, InitializeShareGroupStateRequest::read,
                InitializeShareGroupStateResponse::read, InitializeShareGroupStateRequest::groupId);
    }

    @Override
    public Command<ShareRecord, ShareState> command(ShareStateMachine machine, SharePartitionKey key, StateItem sent) {
        return machine.initialize(key, sent.state(), sent.user());
    }

    @Override
    public InitializeShareGroupStateRequest request(String groupId, List<StateItem> items) {
        return InitializeShareGroupStateRequest.builder().groupId(groupId).topics(byTopic(items,
                item -> PartitionData.builder().partition(item.partition()).stateEpoch(item.state().stateEpoch())
                        .unknownTaggedFields(UserFields.encode(item.user()))
                        .startOffset(item.state().startOffset()).build(),
                (id, partitions) -> InitializeStateData.builder().topicId(id).partitions(partitions).build())).build();
    }

    @Override
    public List<StateItem> items(InitializeShareGroupStateRequest request) {
        return flatten(request.topics(), InitializeStateData::partitions,
                (topic, each) -> StateItem.of(topic.topicId(), each.partition(),
                        ShareState.initial(each.stateEpoch(), each.startOffset()))
                        .by(UserFields.decode(ShareUserField.in(each))));
    }

    @Override
    public InitializeShareGroupStateResponse response(List<StateItem> results) {
        return InitializeShareGroupStateResponse.builder().results(byTopic(results,
                item -> PartitionResult.builder().partition(item.partition()).errorCode(item.errorCode())
                        .errorMessage(item.errorMessage()).build(),
                (id, partitions) -> InitializeStateResult.builder().topicId(id).partitions(partitions).build()))
                .build();
    }

    @Override
    public List<StateItem> results(InitializeShareGroupStateResponse response) {
        return flatten(response.results(), InitializeStateResult::partitions,
                (topic, each) -> StateItem.of(topic.topicId(), each.partition(), ShareState.NONE,
                        each.errorCode(), each.errorMessage()));
    }
}
