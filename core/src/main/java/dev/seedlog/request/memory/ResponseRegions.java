package dev.seedlog.request.memory;

import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ShareFetchResponse;
import org.jspecify.annotations.Nullable;

/** Releases the file regions held by a response that will not be sent. */
public final class ResponseRegions {

    private ResponseRegions() {
    }

    /** Releases the regions of a response. Only those of Fetch and ShareFetch have any; null is ignored. */
    public static void release(@Nullable WireMessage response) {
        if (response instanceof FetchResponse fetched) {
            for (FetchResponse.FetchableTopicResponse topic : fetched.responses()) {
                for (FetchResponse.PartitionData partition : topic.partitions()) {
                    release(partition);
                }
            }
        } else if (response instanceof ShareFetchResponse acquired) {
            acquired.responses().forEach(topic -> topic.partitions().forEach(each -> release(each.records())));
        }
    }

    /** Releases the regions of a partition. */
    public static void release(FetchResponse.PartitionData partition) {
        release(partition.records());
    }

    private static void release(@Nullable Payload records) {
        if (records instanceof Payload.Region held) {
            held.region().release();
        }
    }
}
