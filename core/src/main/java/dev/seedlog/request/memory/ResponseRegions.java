package dev.seedlog.request.memory;

import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.FetchResponse;
import org.jspecify.annotations.Nullable;

/** Releases the file regions in a response that is not sent. */
public final class ResponseRegions {

    private ResponseRegions() {
    }

    /** Releases the regions of a response. Only Fetch responses have any; null is ignored. */
    public static void release(@Nullable WireMessage response) {
        if (response instanceof FetchResponse fetched) {
            for (FetchResponse.FetchableTopicResponse topic : fetched.responses()) {
                for (FetchResponse.PartitionData partition : topic.partitions()) {
                    release(partition);
                }
            }
        }
    }

    /** Releases the regions of a partition. */
    public static void release(FetchResponse.PartitionData partition) {
        if (partition.records() instanceof Payload.Region held) {
            held.region().release();
        }
    }
}
