package dev.seedlog.sim.workload.hostile;

import java.nio.ByteBuffer;

/**
 * Starts sending large frames on several connections, with or without authenticating, and never completes the frames.
 */
final class StalledFrames implements HostileAction {

    private static final int MAX_CONNECTIONS = 16;
    private static final int MAX_FRAME_BYTES = 400_000;
    /** A frame gets all its memory when a 16th of it has arrived. */
    private static final int SENT_PART = 15;

    @Override
    public void start(HostileClient client) {
        for (int left = client.random().nextInt(MAX_CONNECTIONS); left >= 0; left--) {
            int frameBytes = 1 + client.random().nextInt(MAX_FRAME_BYTES);
            byte[] start = ByteBuffer.allocate(Integer.BYTES + frameBytes / SENT_PART).putInt(frameBytes).array();
            int sentBytes = client.random().nextInt(4) > 0 ? start.length : 1 + client.random().nextInt(start.length);
            (client.random().nextInt(2) == 0 ? client.connect() : client.connectWithoutAuthentication())
                    .sendBytes(start, 0, sentBytes);
        }
    }
}
