package dev.seedlog.wire.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Outbound;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.Faults;
import dev.seedlog.env.Probes;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.wire.frame.FakePeer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class SaslConnectionTest {

    /** The responses to SaslHandshake 1 and SaslAuthenticate 2 without an error. */
    private static final byte[] MECHANISM_ACCEPTED = ByteBuffer.allocate(14).putInt(10).putInt(1).array();
    private static final byte[] AUTHENTICATED = ByteBuffer.allocate(22).putInt(18).putInt(2).put(12, (byte) 1).array();

    private final List<String> heard = new ArrayList<>();

    @Test
    void messagesThatWaitedForAuthenticationAreSentAsOne() {
        FakeClock clock = new FakeClock();
        FakePeer peer = new FakePeer();
        ShardEnv env = new ShardEnv(clock, new TimerQueue(clock), new SeededRandom(1), peer, null, null, Faults.NONE,
                Probes.NONE);
        Connection connection = SaslNetwork.of(env, new SaslCredentials(SaslMechanism.PLAIN, "node", "secret",
                new SeededRandom(1))).network().connect(new HostPort("peer", 9_092), new Owner());
        for (int i = 0; i < 3; i++) {
            assertTrue(connection.trySend(new Outbound().add(new UnsafeBuffer(new byte[600_000]), 0, 600_000)));
        }
        peer.accept();
        peer.deliver(MECHANISM_ACCEPTED);
        assertEquals(2, peer.sent());
        peer.deliver(AUTHENTICATED);
        assertEquals(3, peer.sent());
        assertNull(peer.closedWhy());
        assertEquals(List.of("connected"), heard);
    }

    /** The owner of the connection. */
    private final class Owner implements ConnectionHandler {
        @Override
        public void onConnected() {
            heard.add("connected");
        }

        @Override
        public void onBytes(DirectBuffer buffer, int offset, int length) {
            heard.add("bytes");
        }

        @Override
        public void onWritable() {
            heard.add("writable");
        }

        @Override
        public void onClosed(CloseReason why) {
            heard.add("closed: " + why);
        }
    }
}
