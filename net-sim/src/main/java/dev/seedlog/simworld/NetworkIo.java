package dev.seedlog.simworld;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Buffers a shard's simulated network I/O. Input is delivered in the next event loop iteration, and output is sent at
 * the end of the current iteration.
 */
final class NetworkIo {

    private static final byte POISON = (byte) 0xDB;

    private final SimProcess process;
    private final ShardTrace trace;
    private final ShardClock clock;
    private final InputQueue input;
    private final Runnable wake;
    private final List<Runnable> output = new ArrayList<>();
    private final List<byte[]> delivered = new ArrayList<>();

    /** {@code wake} schedules a turn if none is running. */
    NetworkIo(SimProcess process, ShardTrace trace, ShardClock clock, InputQueue input, Runnable wake) {
        this.process = process;
        this.trace = trace;
        this.clock = clock;
        this.input = input;
        this.wake = wake;
    }

    SimProcess process() {
        return process;
    }

    ShardTrace trace() {
        return trace;
    }

    /** Runs an action in the next turn. */
    void addInput(Runnable action) {
        input.add(action);
    }

    /** Runs an action when the output of the turn is sent. */
    void addOutput(Runnable action) {
        output.add(action);
        wake.run();
    }

    /** The program receives a buffer that is valid until the end of the turn. */
    void received(byte[] bytes) {
        delivered.add(bytes);
        clock.received(bytes.length);
    }

    /** Overwrites the receive buffers, to detect programs that still use them. */
    void endTurn() {
        for (byte[] bytes : delivered) {
            Arrays.fill(bytes, POISON);
        }
        delivered.clear();
    }

    /** Whether nothing waits for the end of the turn. */
    boolean isIdle() {
        return output.isEmpty();
    }

    void release() {
        output.forEach(Runnable::run);
        output.clear();
    }
}
