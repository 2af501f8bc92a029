package dev.seedlog.simworld;

import dev.seedlog.simworld.engine.Trace;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Records one shard's activity in the simulation trace. */
final class ShardTrace {

    private final Trace trace;
    private final int node;
    private final int shard;

    ShardTrace(Trace trace, int node, int shard) {
        this.trace = trace;
        this.node = node;
        this.shard = shard;
    }

    int shard() {
        return shard;
    }

    void note(Trace.Kind kind, long first, long second) {
        note(kind, first, second, null);
    }

    void note(Trace.Kind kind, long first, long second, @Nullable String path) {
        trace.note(kind, node, shard, first, second, path);
    }

    void note(Trace.Kind kind, long first, DirectBuffer bytes) {
        note(kind, first, bytes, 0, bytes.capacity(), null);
    }

    void note(Trace.Kind kind, long first, DirectBuffer buffer, int offset, int length, @Nullable String path) {
        trace.note(kind, node, shard, first, buffer, offset, length, path);
    }
}
