package dev.seedlog.server.share;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.FetchProbes;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.replica.fetch.CopiesInTransit;
import dev.seedlog.replica.lookup.PartitionLookup;
import dev.seedlog.replica.metrics.TopicMeter;
import dev.seedlog.share.Acknowledgement;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.MutableInteger;
import org.jspecify.annotations.Nullable;

/** Acquires and acknowledges records in this shard's partitions, in response to messages from share sessions. */
final class PartitionSide {

    private final PartitionLookup lookup;
    private final SharePartitions partitions;
    private final BatchAcquirer acquirer;
    private final ShareMessageChannel mailbox;
    private final CopiesInTransit copies;
    private final FetchProbes probes;
    /** By session id. Their memory is charged to the sessions. */
    private final Long2ObjectHashMap<ShareSessionPart> parts = new Long2ObjectHashMap<>();

    PartitionSide(ShareContext context, SharePartitions partitions, ShareMessageChannel mailbox) {
        this.lookup = context.shard().partitions();
        this.partitions = partitions;
        this.acquirer = new BatchAcquirer(context);
        this.mailbox = mailbox;
        this.copies = new CopiesInTransit(context.shard().env().shards());
        this.probes = context.shard().env().probes().fetches();
    }

    void onMessage(int from, ShareMessage.ToPartitions message) {
        if (message instanceof ShareMessage.Acquire acquire) {
            ShareSessionPart part = requireNonNull(parts.get(acquire.sessionId()));
            if (probes != FetchProbes.NONE) {
                part.probeReady();
            }
            ShareMessage.Acquired result = part.acquire(acquire, () -> from == mailbox.self() || copies.hasSpace());
            copies.change(result.heapBytes());
            mailbox.send(from, result);
        } else if (message instanceof ShareMessage.Acknowledge acknowledge) {
            acknowledge(from, acknowledge);
        } else if (message instanceof ShareMessage.Update update) {
            parts.computeIfAbsent(update.sessionId(), id -> new ShareSessionPart(lookup, partitions, acquirer,
                    update.member(), () -> mailbox.send(from, new ShareMessage.Ready(id)),
                    (partition, status) -> probes.onPartition(FetchProbes.Kind.SHARE_CONSUMER, id, partition, status)))
                    .update(update.added(), update.forgotten());
        } else if (message instanceof ShareMessage.Close close) {
            requireNonNull(parts.remove(close.sessionId())).close(close.releasesLocks());
        }
    }

    private void acknowledge(int from, ShareMessage.Acknowledge request) {
        ShareMessage.Acknowledged reply = new ShareMessage.Acknowledged(request.callId(), new TreeMap<>());
        MutableInteger missing = new MutableInteger(request.acknowledgements().size());
        request.acknowledgements().forEach((id, acknowledgements) -> acknowledge(request.member(), id, acknowledgements,
                error -> {
                    if (error != null) {
                        reply.errors().put(id, error);
                    }
                    if (missing.decrementAndGet() == 0) {
                        mailbox.send(from, reply);
                    }
                }));
    }

    private void acknowledge(ShareMember member, TopicPartitionId id, List<Acknowledgement> acknowledgements,
            Consumer<@Nullable Rejection> then) {
        String topic = lookup.nameOf(id.topicId(), null);
        ErrorCode error = lookup.find(lookup.authorize(member.client(), AclOperation.READ, topic), id.topicId(), null,
                id.partitionId()).error();
        SharePartition partition = error == ErrorCode.NONE ? partitions.find(member.keyOf(id)) : null;
        if (partition == null) {
            then.accept(Rejection.of(error == ErrorCode.NONE ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : error));
            return;
        }
        lookup.topicMetrics().mark(requireNonNull(topic), TopicMeter.TOTAL_SHARE_ACKNOWLEDGEMENT_REQUESTS, 1);
        partition.acknowledge(member, acknowledgements, rejection -> {
            if (rejection != null) {
                lookup.topicMetrics().mark(topic, TopicMeter.FAILED_SHARE_ACKNOWLEDGEMENT_REQUESTS, 1,
                        name -> lookup.image().topics().topic(name) != null);
            }
            then.accept(rejection);
        });
    }
}
