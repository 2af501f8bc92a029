package dev.seedlog.server.share;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metadata.security.ClientQuota;
import dev.seedlog.request.RequestContext;
import dev.seedlog.share.Acknowledgement;
import dev.seedlog.wire.message.ShareAcknowledgeRequest;
import dev.seedlog.wire.message.ShareFetchRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The fields that ShareFetch and ShareAcknowledge have in common.
 *
 * @param epoch the epoch of the share session
 * @param named all partitions in the request
 * @param acknowledgements the valid acknowledgements, by partition
 * @param malformed the partitions whose acknowledgements are malformed
 */
record ShareRequest(ShareMember member, int epoch, List<TopicPartitionId> named,
        SortedMap<TopicPartitionId, List<Acknowledgement>> acknowledgements, Set<TopicPartitionId> malformed) {

    /** The ids of the request are not null. */
    static ShareRequest of(ShareFetchRequest request, RequestContext context) {
        ShareRequest common = empty(request.groupId(), request.memberId(), context, request.shareSessionEpoch());
        request.topics().forEach(topic -> topic.partitions().forEach(partition -> {
            TopicPartitionId id = common.name(topic.topicId(), partition.partitionIndex());
            partition.acknowledgementBatches().forEach(batch -> common.add(id, batch.firstOffset(), batch.lastOffset(),
                    batch.acknowledgeTypes(), request.isRenewAck()));
        }));
        return common;
    }

    /** The ids of the request are not null. */
    static ShareRequest of(ShareAcknowledgeRequest request, RequestContext context) {
        ShareRequest common = empty(request.groupId(), request.memberId(), context, request.shareSessionEpoch());
        request.topics().forEach(topic -> topic.partitions().forEach(partition -> {
            TopicPartitionId id = common.name(topic.topicId(), partition.partitionIndex());
            partition.acknowledgementBatches().forEach(batch -> common.add(id, batch.firstOffset(), batch.lastOffset(),
                    batch.acknowledgeTypes(), request.isRenewAck()));
        }));
        return common;
    }

    private static ShareRequest empty(@Nullable String groupId, @Nullable String memberId, RequestContext context,
            int epoch) {
        ShareMember member = new ShareMember(requireNonNull(groupId), requireNonNull(memberId), context.client(),
                ClientQuota.truncate(requireNonNullElse(context.clientId(), "")));
        return new ShareRequest(member, epoch, new ArrayList<>(), new TreeMap<>(), new TreeSet<>());
    }

    private TopicPartitionId name(Uuid topicId, int partition) {
        TopicPartitionId id = new TopicPartitionId(topicId, partition);
        named.add(id);
        return id;
    }

    private void add(TopicPartitionId id, long firstOffset, long lastOffset, List<Byte> types, boolean mayRenew) {
        if (!malformed.contains(id) && !Acknowledgement.append(
                acknowledgements.computeIfAbsent(id, absent -> new ArrayList<>(1)), firstOffset, lastOffset, types,
                mayRenew)) {
            acknowledgements.remove(id);
            malformed.add(id);
        }
    }

    ShareSession.Key sessionKey() {
        return new ShareSession.Key(member.groupId(), member.qualifiedId());
    }

    boolean hasAcknowledgements() {
        return !acknowledgements.isEmpty() || !malformed.isEmpty();
    }
}
