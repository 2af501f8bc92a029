package dev.seedlog.share;

import dev.seedlog.machine.Command;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.extension.EpochStartField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.message.ReadShareGroupStateRequest;
import dev.seedlog.wire.message.ReadShareGroupStateRequest.PartitionData;
import dev.seedlog.wire.message.ReadShareGroupStateRequest.ReadStateData;
import dev.seedlog.wire.message.ReadShareGroupStateResponse;
import dev.seedlog.wire.message.ReadShareGroupStateResponse.PartitionResult;
import dev.seedlog.wire.message.ReadShareGroupStateResponse.ReadStateResult;
import java.util.List;

/** The ReadShareGroupState API, which a partition leader uses to load a share partition's state. */
final class ReadStateApi extends StateApi<ReadShareGroupStateRequest, ReadShareGroupStateResponse> {

    ReadStateApi() {
        super(Api.READ_SHARE_GROUP_STATE, ReadShareGroupStateRequest::read,
                ReadShareGroupStateResponse::read, ReadShareGroupStateRequest::groupId);
    }

    @Override
    public Command<ShareRecord, ShareState> command(ShareStateMachine machine, SharePartitionKey key, StateItem sent) {
        return machine.read(key, sent.state());
    }

    @Override
    public ReadShareGroupStateRequest request(String groupId, List<StateItem> items) {
        return ReadShareGroupStateRequest.builder().groupId(groupId).topics(byTopic(items,
                item -> PartitionData.builder().partition(item.partition()).leaderEpoch(item.state().leaderEpoch())
                        .unknownTaggedFields(Extension.fields(new EpochStartField(item.state().startOffset()))).build(),
                (id, partitions) -> ReadStateData.builder().topicId(id).partitions(partitions).build())).build();
    }

    @Override
    public List<StateItem> items(ReadShareGroupStateRequest request) {
        return flatten(request.topics(), ReadStateData::partitions,
                (topic, each) -> StateItem.of(topic.topicId(), each.partition(), ofLeader(each)));
    }

    private static ShareState ofLeader(PartitionData partition) {
        EpochStartField start = EpochStartField.in(partition);
        return ShareState.ofLeader(partition.leaderEpoch(), start == null ? ShareState.UNSET : start.offset());
    }

    @Override
    public ReadShareGroupStateResponse response(List<StateItem> results) {
        return ReadShareGroupStateResponse.builder().results(byTopic(results,
                item -> PartitionResult.builder().partition(item.partition()).errorCode(item.errorCode())
                        .errorMessage(item.errorMessage()).stateEpoch(item.state().stateEpoch())
                        .startOffset(item.state().startOffset())
                        .stateBatches(item.state().batches().stream().map(ReadStateApi::toWire).toList()).build(),
                (id, partitions) -> ReadStateResult.builder().topicId(id).partitions(partitions).build()))
                .build();
    }

    @Override
    public List<StateItem> results(ReadShareGroupStateResponse response) {
        return flatten(response.results(), ReadStateResult::partitions,
                (topic, each) -> StateItem.of(topic.topicId(), each.partition(),
                        new ShareState(each.stateEpoch(), ShareState.UNSET, each.startOffset(), ShareState.UNSET,
                                fromWire(each.stateBatches())),
                        each.errorCode(), each.errorMessage()));
    }

    private static ReadShareGroupStateResponse.StateBatch toWire(StateBatch batch) {
        return ReadShareGroupStateResponse.StateBatch.builder().firstOffset(batch.firstOffset())
                .lastOffset(batch.lastOffset()).deliveryState(batch.state().id()).deliveryCount(batch.deliveryCount())
                .build();
    }

    private static List<StateBatch> fromWire(List<ReadShareGroupStateResponse.StateBatch> batches) {
        return batches.stream().map(batch -> StateBatch.ofStored(batch.firstOffset(), batch.lastOffset(),
                batch.deliveryState(), batch.deliveryCount())).toList();
    }
}
