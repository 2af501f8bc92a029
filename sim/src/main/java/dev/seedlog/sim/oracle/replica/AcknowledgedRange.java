package dev.seedlog.sim.oracle.replica;

import dev.seedlog.base.Uuid;
import dev.seedlog.client.share.ClientAcknowledgeType;
import dev.seedlog.client.share.ClientShareRequest;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ShareAcknowledgeRequest;
import dev.seedlog.wire.message.ShareFetchRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A range of offsets in one partition that a share consumer's request acknowledges with the same acknowledgement type.
 */
public record AcknowledgedRange(Uuid topicId, int partition, ClientShareRequest.Range range) {

    /** The ranges of a ShareFetch or ShareAcknowledge request; none for another message. */
    public static List<AcknowledgedRange> allIn(WireMessage request) {
        List<AcknowledgedRange> all = new ArrayList<>();
        if (request instanceof ShareFetchRequest fetch) {
            fetch.topics().forEach(topic -> topic.partitions().forEach(each -> each.acknowledgementBatches().forEach(
                    batch -> ranges(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()).forEach(
                            range -> all.add(new AcknowledgedRange(topic.topicId(), each.partitionIndex(), range))))));
        } else if (request instanceof ShareAcknowledgeRequest acknowledge) {
            acknowledge.topics().forEach(topic -> topic.partitions().forEach(each -> each.acknowledgementBatches()
                    .forEach(batch -> ranges(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()).forEach(
                            range -> all.add(new AcknowledgedRange(topic.topicId(), each.partitionIndex(), range))))));
        }
        return all;
    }

    /** A batch has one type for all of its offsets, or one for each. */
    private static Stream<ClientShareRequest.Range> ranges(long first, long last, List<Byte> types) {
        return IntStream.range(0, types.size()).mapToObj(i -> new ClientShareRequest.Range(first + i,
                types.size() == 1 ? last : first + i, ClientAcknowledgeType.values()[types.get(i)]));
    }
}
