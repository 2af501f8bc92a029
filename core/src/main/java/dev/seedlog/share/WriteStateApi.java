package dev.seedlog.share;

import dev.seedlog.machine.Command;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.extension.ShareUserField;
import dev.seedlog.wire.message.WriteShareGroupStateRequest;
import dev.seedlog.wire.message.WriteShareGroupStateRequest.PartitionData;
import dev.seedlog.wire.message.WriteShareGroupStateRequest.WriteStateData;
import dev.seedlog.wire.message.WriteShareGroupStateResponse;
import dev.seedlog.wire.message.WriteShareGroupStateResponse.PartitionResult;
import dev.seedlog.wire.message.WriteShareGroupStateResponse.WriteStateResult;
import java.util.List;

/**
 * The WriteShareGroupState API, which a partition leader uses to persist changes to a share partition. Version 1 adds
 * DeliveryCompleteCount (KIP-1226).
 */
final class WriteStateApi extends StateApi<WriteShareGroupStateRequest, WriteShareGroupStateResponse> {

    WriteStateApi() {
        super(Api.WRITE_SHARE_GROUP_STATE, WriteShareGroupStateRequest::read,
                WriteShareGroupStateResponse::read, WriteShareGroupStateRequest::groupId);
    }

    @Override
    public Command<ShareRecord, ShareState> command(ShareStateMachine machine, SharePartitionKey key, StateItem sent) {
        return machine.write(key, sent.state(), sent.user());
    }

    @Override
    public WriteShareGroupStateRequest request(String groupId, List<StateItem> items) {
        return WriteShareGroupStateRequest.builder().groupId(groupId).topics(byTopic(items,
                item -> PartitionData.builder().partition(item.partition()).stateEpoch(item.state().stateEpoch())
                        .unknownTaggedFields(UserFields.encode(item.user()))
                        .leaderEpoch(item.state().leaderEpoch()).startOffset(item.state().startOffset())
                        .deliveryCompleteCount(item.state().deliveryCompleteCount())
                        .stateBatches(item.state().batches().stream().map(WriteStateApi::toWire).toList()).build(),
                (id, partitions) -> WriteStateData.builder().topicId(id).partitions(partitions).build())).build();
    }

    @Override
    public List<StateItem> items(WriteShareGroupStateRequest request) {
        return flatten(request.topics(), WriteStateData::partitions,
                (topic, each) -> StateItem.of(topic.topicId(), each.partition(),
                        new ShareState(each.stateEpoch(), each.leaderEpoch(), each.startOffset(),
                                each.deliveryCompleteCount(), fromWire(each.stateBatches())))
                        .by(UserFields.decode(ShareUserField.in(each))));
    }

    @Override
    public WriteShareGroupStateResponse response(List<StateItem> results) {
        return WriteShareGroupStateResponse.builder().results(byTopic(results,
                item -> PartitionResult.builder().partition(item.partition()).errorCode(item.errorCode())
                        .errorMessage(item.errorMessage()).build(),
                (id, partitions) -> WriteStateResult.builder().topicId(id).partitions(partitions).build()))
                .build();
    }

    @Override
    public List<StateItem> results(WriteShareGroupStateResponse response) {
        return flatten(response.results(), WriteStateResult::partitions,
                (topic, each) -> StateItem.of(topic.topicId(), each.partition(), ShareState.NONE,
                        each.errorCode(), each.errorMessage()));
    }

    private static WriteShareGroupStateRequest.StateBatch toWire(StateBatch batch) {
        return WriteShareGroupStateRequest.StateBatch.builder().firstOffset(batch.firstOffset())
                .lastOffset(batch.lastOffset()).deliveryState(batch.state().id()).deliveryCount(batch.deliveryCount())
                .build();
    }

    private static List<StateBatch> fromWire(List<WriteShareGroupStateRequest.StateBatch> batches) {
        return batches.stream().map(batch -> StateBatch.ofStored(batch.firstOffset(), batch.lastOffset(),
                batch.deliveryState(), batch.deliveryCount())).toList();
    }
}
