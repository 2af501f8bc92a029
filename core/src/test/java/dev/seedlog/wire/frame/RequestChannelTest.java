package dev.seedlog.wire.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Faults;
import dev.seedlog.env.Probes;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ApiVersionsResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestChannelTest {

    private static final long SECOND_NANOS = 1_000_000_000L;
    private static final short VERSION = 0;

    private final FakeClock clock = new FakeClock();
    private final TimerQueue timers = new TimerQueue(clock);
    private final FakePeer peer = new FakePeer();
    private final List<String> heard = new ArrayList<>();
    private final RequestChannel channel = new RequestChannel(
            new ShardEnv(clock, timers, new SeededRandom(1), peer, null, null, Faults.NONE, Probes.NONE),
            new FrameBuffers(10_000, timers), new HostPort("peer", 9_092), "me", 1_000, new ChannelListener() {
                @Override
                public void onConnected() {
                    heard.add("connected");
                }

                @Override
                public void onClosed(CloseReason why) {
                    heard.add("closed: " + why);
                }
            });

    @Test
    void matchesResponsesToRequestsInOrder() {
        ask("one");
        ask("two");
        assertEquals(2, channel.inFlight());
        peer.respond(0, 1);
        peer.respond(1, 2);
        assertEquals(List.of("one: 1", "two: 2"), heard);
        assertEquals(0, channel.inFlight());
    }

    @Test
    void anUnexpectedResponseClosesTheConnection() {
        ask("one");
        peer.respond(7, 0);
        assertEquals(List.of("one is lost: PROTOCOL_ERROR", "closed: PROTOCOL_ERROR"), heard);
        assertFalse(ask("two"));
        assertEquals(CloseReason.PROTOCOL_ERROR, peer.closedWhy());
    }

    @Test
    void aTruncatedResponseEndsTheConnection() {
        ask("one");
        ask("two");
        peer.deliver(ByteBuffer.allocate(9).putInt(5).putInt(0).array());
        assertEquals(List.of("one is lost: PROTOCOL_ERROR", "two is lost: PROTOCOL_ERROR", "closed: PROTOCOL_ERROR"),
                heard);
    }

    @Test
    void aResponseOfAnIllegalSizeEndsTheConnection() {
        ask("one");
        peer.deliver(ByteBuffer.allocate(4).putInt(1_001).array());
        assertEquals(List.of("one is lost: PROTOCOL_ERROR", "closed: PROTOCOL_ERROR"), heard);
    }

    @Test
    void aResponseThatDoesNotComeInTimeEndsTheConnection() {
        ask("one");
        pass(900);
        ask("two");
        peer.respond(0, 1);
        pass(900);
        assertEquals(List.of("one: 1"), heard, "the second request has its own timeout");
        pass(100);
        assertEquals(List.of("one: 1", "two is lost: IDLE", "closed: IDLE"), heard);
    }

    @Test
    void aLongPollDoesNotShortenTheNextTimeout() {
        ask("poll");
        ask("one");
        pass(999);
        peer.respond(0, 0);
        pass(999);
        peer.respond(1, 1);
        assertEquals(List.of("poll: 0", "one: 1"), heard);
    }

    @Test
    void reportsTheEndOfTheConnectionOnce() {
        ask("one");
        peer.end(CloseReason.RESET);
        channel.close(CloseReason.DONE);
        pass(5_000);
        assertEquals(List.of("one is lost: RESET", "closed: RESET"), heard);
        assertTrue(channel.closed());
    }

    @Test
    void aRejectedRequestIsNotInFlight() {
        peer.reject(true);
        assertFalse(ask("one"));
        assertEquals(0, channel.inFlight());
        peer.reject(false);
        assertTrue(ask("two"));
        peer.respond(0, 5);
        assertEquals(List.of("two: 5"), heard);
    }

    private boolean ask(String name) {
        return channel.send(Api.API_VERSIONS, VERSION, ApiVersionsRequest.builder().build(), SECOND_NANOS,
                new ResponseHandler() {
                    @Override
                    public void onResponse(WireReader body, short version) {
                        heard.add(name + ": " + ApiVersionsResponse.read(body, version).errorCode());
                    }

                    @Override
                    public void onLost(CloseReason why) {
                        heard.add(name + " is lost: " + why);
                    }
                });
    }

    private void pass(long millis) {
        clock.advanceMillis(millis);
        timers.expire();
    }
}
