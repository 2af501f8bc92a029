package dev.seedlog.share;

import dev.seedlog.machine.Command;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.DeleteShareGroupStateRequest;
import dev.seedlog.wire.message.DeleteShareGroupStateRequest.DeleteStateData;
import dev.seedlog.wire.message.DeleteShareGroupStateRequest.PartitionData;
import dev.seedlog.wire.message.DeleteShareGroupStateResponse;
import dev.seedlog.wire.message.DeleteShareGroupStateResponse.DeleteStateResult;
import dev.seedlog.wire.message.DeleteShareGroupStateResponse.PartitionResult;
import java.util.List;

/** The DeleteShareGroupState API, which the group coordinator uses to delete a share partition's state. */
final class DeleteStateApi extends StateApi<DeleteShareGroupStateRequest, DeleteShareGroupStateResponse> {

    DeleteStateApi() {
        super(Api.DELETE_SHARE_GROUP_STATE, DeleteShareGroupStateRequest::read,
                DeleteShareGroupStateResponse::read, DeleteShareGroupStateRequest::groupId);
    }

    @Override
    public Command<ShareRecord, ShareState> command(ShareStateMachine machine, SharePartitionKey key, StateItem sent) {
        return machine.delete(key);
    }

    @Override
    public DeleteShareGroupStateRequest request(String groupId, List<StateItem> items) {
        return DeleteShareGroupStateRequest.builder().groupId(groupId).topics(byTopic(items,
                item -> PartitionData.builder().partition(item.partition()).build(),
                (id, partitions) -> DeleteStateData.builder().topicId(id).partitions(partitions).build())).build();
    }

    @Override
    public List<StateItem> items(DeleteShareGroupStateRequest request) {
        return flatten(request.topics(), DeleteStateData::partitions,
                (topic, each) -> StateItem.of(topic.topicId(), each.partition(), ShareState.NONE));
    }

    @Override
    public DeleteShareGroupStateResponse response(List<StateItem> results) {
        return DeleteShareGroupStateResponse.builder().results(byTopic(results,
                item -> PartitionResult.builder().partition(item.partition()).errorCode(item.errorCode())
                        .errorMessage(item.errorMessage()).build(),
                (id, partitions) -> DeleteStateResult.builder().topicId(id).partitions(partitions).build()))
                .build();
    }

    @Override
    public List<StateItem> results(DeleteShareGroupStateResponse response) {
        return flatten(response.results(), DeleteStateResult::partitions,
                (topic, each) -> StateItem.of(topic.topicId(), each.partition(), ShareState.NONE,
                        each.errorCode(), each.errorMessage()));
    }
}
