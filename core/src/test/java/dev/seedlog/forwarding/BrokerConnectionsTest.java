package dev.seedlog.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Faults;
import dev.seedlog.env.Probes;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.frame.FakePeer;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ApiVersionsResponse;
import dev.seedlog.wire.metadata.RegisterBrokerRecord;
import dev.seedlog.wire.metadata.RegisterBrokerRecord.BrokerEndpoint;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.pcollections.TreePMap;

class BrokerConnectionsTest {

    private static final int TIMEOUT_MS = 1_000;

    private final FakeClock clock = new FakeClock();
    private final TimerQueue timers = new TimerQueue(clock);
    private final FakePeer peer = new FakePeer();
    private final List<String> heard = new ArrayList<>();
    private MetadataImage image = withBroker("first");
    private final BrokerConnections brokers = new BrokerConnections(
            new ShardEnv(clock, timers, new SeededRandom(1), peer, null, null, Faults.NONE, Probes.NONE), 1,
            () -> null, "BROKERS", () -> image);

    @Test
    void requestsShareAConnectionUntilItEnds() {
        ask("one", 2);
        ask("two", 2);
        peer.serves(Api.API_VERSIONS, 0, 0);
        peer.respond(1, 0);
        peer.end(CloseReason.RESET);
        assertEquals(List.of("one: 0", "two: NETWORK_EXCEPTION"), heard);
        ask("three", 2);
        peer.serves(Api.API_VERSIONS, 0, 0);
        peer.respond(1, 0);
        assertEquals("three: 0", heard.get(2));
        assertEquals(2, peer.connected().size());
    }

    @Test
    void connectsToTheNewAddressOfABroker() {
        ask("one", 2);
        image = withBroker("second");
        ask("two", 2);
        assertEquals(List.of("one: NETWORK_EXCEPTION"), heard, "the former process may never respond");
        assertEquals(List.of(new HostPort("first", 9_092), new HostPort("second", 9_092)), peer.connected());
    }

    @Test
    void anUnknownBrokerAndASilentOneAreRejected() {
        ask("unknown", 3);
        ask("silent", 2);
        clock.advanceMillis(TIMEOUT_MS + 1);
        timers.expire();
        assertEquals(List.of("unknown: BROKER_NOT_AVAILABLE", "silent: NETWORK_EXCEPTION"), heard);
    }

    @Test
    void aClosedShardSendsNothing() {
        ask("one", 2);
        brokers.close();
        ask("two", 2);
        assertEquals(List.of("one: NETWORK_EXCEPTION", "two: BROKER_NOT_AVAILABLE"), heard);
    }

    @ParameterizedTest
    @EnumSource(names = {"NOT_LEADER_OR_FOLLOWER", "INVALID_REQUEST"})
    void reconnectsOnlyAfterPersistentErrorsThatSuggestTheWrongNode(ErrorCode wrongNodeError) {
        ask("first", 2);
        peer.serves(Api.API_VERSIONS, 0, 0);
        peer.respond(1, 0);
        for (int second = 2; second <= 12; second++) {
            assertNull(peer.closedWhy());
            ask("next", 2);
            // A success restarts the period, but an unrelated error does not.
            ErrorCode error = second == 9 ? ErrorCode.REQUEST_TIMED_OUT : wrongNodeError;
            peer.respond(second, second == 6 ? 0 : error.code());
            clock.advanceMillis(1_000);
            timers.expire();
        }
        assertEquals(CloseReason.WRONG_NODE, peer.closedWhy());
    }

    private void ask(String name, int brokerId) {
        brokers.send(brokerId, Api.API_VERSIONS, (short) 0, ApiVersionsRequest.builder().build(),
                ApiVersionsResponse::read, TIMEOUT_MS, new Reply<>() {
                    @Override
                    public void respond(ApiVersionsResponse response) {
                        heard.add(name + ": " + response.errorCode());
                    }

                    @Override
                    public void reject(Rejection rejection) {
                        heard.add(name + ": " + rejection.error());
                    }
                });
    }

    private static MetadataImage withBroker(String host) {
        BrokerImage broker = new BrokerImage(RegisterBrokerRecord.builder().brokerId(2)
                .endPoints(List.of(BrokerEndpoint.builder().name("BROKERS").host(host).port(9_092).build())).build());
        return new MetadataImage(MetadataImage.EMPTY.features(), new ClusterImage(TreePMap.singleton(2, broker),
                ClusterImage.EMPTY.controllers()), MetadataImage.EMPTY.topics(), MetadataImage.EMPTY.configs(), -1,
                MetadataImage.EMPTY.security(), MetadataImage.EMPTY.storage());
    }
}
