package dev.seedlog.wire.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Faults;
import dev.seedlog.env.Probes;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.FetchRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerChannelTest implements ChannelListener, ResponseHandler {
    private final FakeClock clock = new FakeClock();
    private final TimerQueue timers = new TimerQueue(clock);
    private final FakePeer peer = new FakePeer();
    private final List<String> heard = new ArrayList<>();
    private final PeerConnector connector = new PeerConnector(
            new ShardEnv(clock, timers, new SeededRandom(1), peer, null, null, Faults.NONE, Probes.NONE),
            new FrameBuffers(1 << 20, timers), "node", () -> "cluster", 1 << 20);
    private PeerChannel channel = connect(PeerConnector.UNKNOWN_NODE);

    @Test
    void requestsWaitForTheVersionsOfThePeer() {
        fetch();
        fetch();
        assertEquals(1, peer.sent());
        peer.serves(Api.FETCH, 0, 17);
        fetch();
        for (int correlationId = 1; correlationId <= 3; correlationId++) {
            peer.respond(correlationId, 0);
        }
        assertEquals(List.of("version 17", "version 17", "version 17"), heard);
    }

    @Test
    void aNewerPeerGetsOurHighestVersion() {
        fetch();
        peer.serves(Api.FETCH, 4, 99);
        peer.respond(1, 0);
        assertEquals(List.of("version " + Api.FETCH.highestVersion()), heard);
    }

    @Test
    void aPeerWithoutACommonVersionIsNamedWithTheWayOut() {
        fetch();
        peer.serves(Api.FETCH, 0, 16);
        fetch();
        assertEquals(List.of("Broker 2 at b:9092 serves " + Api.FETCH + " in versions 0 to 16, but this node sends 17"
                + " to " + Api.FETCH.highestVersion() + ". Upgrade that node to Kafka 3.9 or later."), heard);

        clock.advanceMillis(1);
        timers.expire();
        assertEquals(2, heard.size(), "the second request fails after its call has returned");
        assertEquals(1, peer.sent());
    }

    @Test
    void waitingRequestsAreLostWithTheConnection() {
        fetch();
        peer.end(CloseReason.REFUSED);
        assertEquals(List.of("lost", "closed"), heard);
    }

    @ParameterizedTest
    @CsvSource({"REBOOTSTRAP_REQUIRED, WRONG_NODE", "INCONSISTENT_CLUSTER_ID, WRONG_CLUSTER"})
    void theWrongNodeReceivesNoRequest(ErrorCode error, CloseReason expected) {
        channel = connect(2);
        fetch();
        peer.respond(0, error.code());
        assertEquals(expected, peer.closedWhy());
        assertEquals(List.of("lost", "closed"), heard);
        assertEquals(1, peer.sent());
    }

    private PeerChannel connect(int nodeId) {
        return connector.connect("Broker 2", nodeId, new HostPort("b", 9_092), this);
    }

    private void fetch() {
        assertTrue(channel.send(PeerRequest.of(Api.FETCH, version -> FetchRequest.builder().build()),
                Nanos.ofSeconds(1), this));
    }

    @Override
    public void onResponse(WireReader body, short version) {
        heard.add("version " + version);
    }

    @Override
    public void onUnsupported(String problem) {
        heard.add(problem);
    }

    @Override
    public void onLost(CloseReason why) {
        heard.add("lost");
    }

    @Override
    public void onConnected() {
        heard.add("connected");
    }

    @Override
    public void onClosed(CloseReason why) {
        heard.add("closed");
    }
}
