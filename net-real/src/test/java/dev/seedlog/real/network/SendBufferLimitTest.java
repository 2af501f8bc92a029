package dev.seedlog.real.network;

import static java.net.StandardSocketOptions.SO_SNDBUF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Setting a buffer size cannot be undone, so it must happen only when necessary. */
class SendBufferLimitTest {

    private static final int TUNED_BYTES = 150_000;
    private static final int MANY_BYTES = 10_000_000;

    @AutoClose
    private SocketChannel channel;
    private SendBufferLimit limit = new SendBufferLimit(SocketSettings.DEFAULT);

    @BeforeEach
    void open() throws IOException {
        channel = SocketChannel.open().setOption(SO_SNDBUF, TUNED_BYTES);
        limit.setEnabled(true);
    }

    @Test
    void theBufferIsLimitedOnlyAfterSubstantialTraffic() throws IOException {
        send(1_000);
        assertEquals(TUNED_BYTES, channel.getOption(SO_SNDBUF));
        send(MANY_BYTES);
        assertNotEquals(TUNED_BYTES, channel.getOption(SO_SNDBUF));
    }

    @Test
    void aConnectionThatIsExemptedAfterAuthenticationKeepsAutotuning() throws IOException {
        send(20_000);
        limit.setEnabled(false);
        assertTrafficChangesNothing();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, TUNED_BYTES})
    void configuredSizesAreKept(int configuredBytes) throws IOException {
        limit = new SendBufferLimit(new SocketSettings(configuredBytes, configuredBytes, 50));
        limit.setEnabled(true);
        assertTrafficChangesNothing();
    }

    private void assertTrafficChangesNothing() throws IOException {
        send(MANY_BYTES);
        assertEquals(TUNED_BYTES, channel.getOption(SO_SNDBUF));
    }

    private void send(int sentBytes) throws IOException {
        limit.onQueued(sentBytes);
        limit.beforeWrite(channel);
    }
}
