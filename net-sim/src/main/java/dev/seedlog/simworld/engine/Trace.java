package dev.seedlog.simworld.engine;

import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Summarizes a simulation run as a rolling hash of all deliveries, timers, disk operations, messages, faults and random
 * numbers. Two runs with the same hash behaved identically.
 *
 * <p>The hash is saved every thousand entries to help locate where two runs diverged. If a sink is set, each entry is
 * also written to the sink as a line of text.
 */
public final class Trace {

    /** The number of entries between two saved hashes. */
    public static final int CHECKPOINT_INTERVAL = 1000;

    private static final long PRIME = 0x9E3779B97F4A7C15L;
    private static final int ROTATION = 29;
    private static final int HEX_DIGITS = 16;

    /** The types of trace entries. */
    public enum Kind {
        TURN, TIMER, CONNECTED, ACCEPTED, BYTES, WRITABLE, CLOSED, MAIL, OPEN, READ, WRITE, TRUNCATE, FLUSH, FLUSHED,
        RENAME, DELETE, CREATE, DISK_FAULT, START, EXIT, KILL, POWER_CUT, PAUSE, RESUME, LINK, CLOCK, RANDOM,
        STORE_REQUEST, STORE_RESPONSE, STORE_CHANGE, INPUT_ENDED
    }

    private final EventQueue queue;
    private long hash = PRIME;
    private long entries;
    private long[] checkpoints = new long[16];
    private @Nullable Consumer<String> sink;

    Trace(EventQueue queue) {
        this.queue = queue;
    }

    /** The hash so far. */
    public long hash() {
        return hash;
    }

    /** The hash so far as 16 hexadecimal digits. */
    public String hex() {
        String digits = Long.toHexString(hash);
        return "0".repeat(HEX_DIGITS - digits.length()) + digits;
    }

    /** The number of entries. */
    public long entries() {
        return entries;
    }

    /** The hash after each {@link #CHECKPOINT_INTERVAL} entries. */
    public long[] checkpoints() {
        return Arrays.copyOf(checkpoints, (int) (entries / CHECKPOINT_INTERVAL));
    }

    /** Sets the receiver of entries as lines of text; null for none. */
    public void setSink(@Nullable Consumer<String> lines) {
        sink = lines;
    }

    public void note(Kind kind, int node, int shard, long first, long second) {
        note(kind, node, shard, first, second, null);
    }

    /**
     * Adds an entry.
     *
     * @param path the file, which is written to the sink but is not part of the hash; may be null
     */
    public void note(Kind kind, int node, int shard, long first, long second, @Nullable String path) {
        fold(queue.now());
        fold(queue.sequence());
        fold(((long) kind.ordinal() << 48) | ((long) (node & 0xFFFF) << 16) | (shard & 0xFFFF));
        fold(first);
        fold(second);
        entries++;
        if (entries % CHECKPOINT_INTERVAL == 0) {
            keepCheckpoint();
        }
        if (sink != null) {
            sink.accept(queue.now() + " #" + queue.sequence() + " " + kind + " " + node + "/" + shard + " " + first
                    + " " + second + " " + hex() + (path == null ? "" : " " + path));
        }
    }

    public void note(Kind kind, int node, int shard, long first, DirectBuffer buffer, int offset, int length,
            @Nullable String path) {
        int at = offset;
        int end = offset + length;
        long bytes = length;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            bytes = Long.rotateLeft((bytes ^ buffer.getLong(at, ByteOrder.LITTLE_ENDIAN)) * PRIME, ROTATION);
        }
        for (; at < end; at++) {
            bytes = Long.rotateLeft((bytes ^ buffer.getByte(at)) * PRIME, ROTATION);
        }
        fold(bytes);
        note(kind, node, shard, first, length, path);
    }

    public void note(Kind kind, int node, int shard, String text) {
        long bytes = text.length();
        for (int i = 0; i < text.length(); i++) {
            bytes = Long.rotateLeft((bytes ^ text.charAt(i)) * PRIME, ROTATION);
        }
        note(kind, node, shard, bytes, text.length());
    }

    private void fold(long value) {
        hash = Long.rotateLeft((hash ^ value) * PRIME, ROTATION);
    }

    private void keepCheckpoint() {
        int index = (int) (entries / CHECKPOINT_INTERVAL) - 1;
        if (index == checkpoints.length) {
            checkpoints = Arrays.copyOf(checkpoints, 2 * index);
        }
        checkpoints[index] = hash;
    }
}
