package dev.seedlog.specs.broker.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.RealCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.MetadataRequest;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client that closes its sending side, as {@code nc -N} does, gets the responses to all complete requests. */
class HalfClosedClientsTest {

    private static final int SHARDS = 3;
    private static final int LONG_MS = 600_000;
    private static final int TIMEOUT_MS = 20_000;

    @AutoClose
    private final RealCluster cluster = ClusterDriver.real().shards(SHARDS).start();

    @BeforeEach
    void createTopic() {
        cluster.createTopic("t", SHARDS, 1);
    }

    /** Repeated, because a fast response can overtake the end of the input. */
    @Test
    void requestsForOtherEventLoopsAreFinished() throws IOException {
        for (int i = 0; i < 10 * SHARDS; i++) {
            byte[] produce = WireClient.frame(Api.PRODUCE, DataPath.PRODUCE_VERSION, 1,
                    DataPath.produceRequest("t", Uuid.ZERO, 0, DataPath.ALL, DataPath.batch(1)));
            byte[] metadata = WireClient.frame(Api.METADATA, 12, 2, MetadataRequest.builder().build());
            assertEquals(List.of(1), respondedTo(List.of(produce, Arrays.copyOf(produce, 10))));
            assertEquals(List.of(2), respondedTo(List.of(metadata)));
        }
    }

    /** Successive connections are on different shards, so most of these fetches are forwarded to their session. */
    @Test
    void longPollsAreCompleted() throws IOException {
        int sessionId = DataPath.fetch(cluster.connect(HostPort.parse(cluster.bootstrapServers())),
                DataPath.fetchRequest("t", DataPath.from(0, 0)).maxWaitMs(0).sessionEpoch(0)).sessionId();
        assertNotEquals(0, sessionId);
        for (int epoch = 1; epoch <= 2 * SHARDS; epoch++) {
            FetchRequest poll = DataPath.fetchRequest("t", DataPath.from(0, 0)).minBytes(1).maxWaitMs(LONG_MS)
                    .sessionId(sessionId).sessionEpoch(epoch).build();
            assertEquals(List.of(epoch),
                    respondedTo(List.of(WireClient.frame(Api.FETCH, DataPath.FETCH_VERSION, epoch, poll))));
        }
    }

    /** Returns the correlation ids of the responses that arrive before the broker closes the connection. */
    private List<Integer> respondedTo(List<byte[]> requests) throws IOException {
        HostPort address = HostPort.parse(cluster.bootstrapServers());
        try (Socket socket = new Socket(address.host(), address.port())) {
            socket.setSoTimeout(TIMEOUT_MS);
            for (byte[] request : requests) {
                socket.getOutputStream().write(request);
            }
            socket.shutdownOutput();
            ByteBuffer responses = ByteBuffer.wrap(socket.getInputStream().readAllBytes());
            List<Integer> ids = new ArrayList<>();
            for (int at = 0; at < responses.limit(); at += Integer.BYTES + responses.getInt(at)) {
                ids.add(responses.getInt(at + Integer.BYTES));
            }
            return ids;
        }
    }
}
