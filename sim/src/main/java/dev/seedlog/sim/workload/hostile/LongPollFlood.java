package dev.seedlog.sim.workload.hostile;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.FetchRequest;
import java.util.Collections;
import java.util.List;

/**
 * Fills a broker's memory budget with large fetches that wait for more records than will ever arrive. Only the client
 * or a timer would free that memory, so no later request may wait for it.
 */
final class LongPollFlood implements HostileAction {

    private static final int CONNECTIONS = 12;
    private static final int FETCHES_PER_CONNECTION = 4;
    /** Repeating a partition makes the decoded request take about 75 kB. */
    private static final int ELEMENTS = 300;
    private static final int MAX_WAIT_MS = 6_000;
    private static final int AUTHENTICATION_MS = 300;
    private static final short VERSION = 12;

    @Override
    public void start(HostileClient client) {
        TopicPartition partition = client.topics().allowedPartition();
        HostPort leader = client.topics().findLeader(partition);
        if (leader == null) {
            return;
        }
        byte[] frame = HostileConnection.frame(Api.FETCH, VERSION, 0, fetch(partition));
        for (int i = 0; i < CONNECTIONS; i++) {
            HostileConnection connection = client.connect(leader);
            connection.closeAfter(MAX_WAIT_MS);
            client.after(AUTHENTICATION_MS, () -> {
                for (int sent = 0; sent < FETCHES_PER_CONNECTION && !connection.isClosed(); sent++) {
                    connection.sendBytes(frame, 0, frame.length);
                }
            });
        }
    }

    private static FetchRequest fetch(TopicPartition partition) {
        var element =
                FetchRequest.FetchPartition.builder().partition(partition.partition()).partitionMaxBytes(1).build();
        return FetchRequest.builder().maxWaitMs(MAX_WAIT_MS).minBytes(Integer.MAX_VALUE).sessionEpoch(-1)
                .topics(List.of(FetchRequest.FetchTopic.builder().topic(partition.topic())
                        .partitions(Collections.nCopies(ELEMENTS, element)).build()))
                .build();
    }
}
