package dev.seedlog.real.network;

import static java.net.StandardSocketOptions.SO_RCVBUF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class SocketSettingsTest {

    private static final int UPLOAD_BYTES = 64 << 20;

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "other systems round the size to a multiple of the segment size")
    void anAcceptedSocketKeepsOneLimitedReceiveBufferSize() throws IOException {
        try (ServerSocketChannel listener = ServerSocketChannel.open()) {
            SocketSettings.DEFAULT.applyToListener(listener);
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            try (SocketChannel client = SocketChannel.open(listener.getLocalAddress());
                    SocketChannel accepted = listener.accept()) {
                SocketSettings.DEFAULT.apply(accepted);
                int initialBytes = accepted.getOption(SO_RCVBUF);
                assertTrue(initialBytes <= SocketSettings.LIMITED_BUFFER_BYTES);
                client.configureBlocking(false);
                ByteBuffer bytes = ByteBuffer.allocate(1 << 20);
                for (long received = 0; received < UPLOAD_BYTES; received += accepted.read(bytes.clear())) {
                    client.write(bytes.clear());
                }
                assertEquals(initialBytes, accepted.getOption(SO_RCVBUF));
            }
        }
    }
}
