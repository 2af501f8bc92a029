package dev.seedlog.sim.cluster;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Splits the byte stream in one direction of a connection into Kafka protocol frames. Only the frames that the receiver
 * asks for are copied.
 */
public final class FrameSplitter {

    /** The API key, version and correlation id of a request. A response begins with its correlation id. */
    public static final int HEAD_BYTES = 8;

    /**
     * Receives frames without their size prefix. The receiver may retain a complete frame, but must not retain the head
     * (the first few bytes) of a frame.
     */
    public interface Receiver {
        /** Whether to collect a frame, whose first {@link #HEAD_BYTES} are known, or all bytes of a shorter one. */
        boolean wants(ByteBuffer head, int sizeBytes);

        void onFrame(ByteBuffer frame);
    }

    private enum State {
        SIZE, HEAD, WANTED, SKIPPED
    }

    private final Receiver receiver;
    private byte[] part = new byte[HEAD_BYTES];
    private State state = State.SIZE;
    private int filledBytes;
    private int neededBytes = Integer.BYTES;
    private int sizeBytes;

    public FrameSplitter(Receiver receiver) {
        this.receiver = receiver;
    }

    /** Takes the next bytes. Everything behind a negative size is ignored. */
    public void add(byte[] bytes) {
        int at = 0;
        while (sizeBytes >= 0 && (at < bytes.length || filledBytes == neededBytes)) {
            int length = Math.min(bytes.length - at, neededBytes - filledBytes);
            if (state != State.SKIPPED) {
                if (part.length < filledBytes + length) {
                    part = Arrays.copyOf(part, Math.max(2 * part.length, filledBytes + length));
                }
                System.arraycopy(bytes, at, part, filledBytes, length);
            }
            at += length;
            filledBytes += length;
            if (filledBytes == neededBytes) {
                advance();
            }
        }
    }

    public boolean hasNegativeSize() {
        return sizeBytes < 0;
    }

    private void advance() {
        switch (state) {
            case SIZE -> {
                sizeBytes = ByteBuffer.wrap(part).getInt();
                begin(State.HEAD, Math.min(sizeBytes, HEAD_BYTES));
            }
            case HEAD -> {
                state = receiver.wants(ByteBuffer.wrap(part, 0, filledBytes), sizeBytes) ? State.WANTED : State.SKIPPED;
                neededBytes = sizeBytes;
            }
            case WANTED -> {
                receiver.onFrame(ByteBuffer.wrap(part, 0, sizeBytes).slice());
                part = new byte[HEAD_BYTES];
                begin(State.SIZE, Integer.BYTES);
            }
            case SKIPPED -> begin(State.SIZE, Integer.BYTES);
        }
    }

    private void begin(State next, int lengthBytes) {
        state = next;
        filledBytes = 0;
        neededBytes = lengthBytes;
    }
}
