package dev.seedlog.node;

import dev.seedlog.base.HeapShare;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.request.memory.MemoryBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** Lends the heap that a shard's stored state leaves unused to its clients, and takes it back as the state grows. */
final class UnusedHeap {
    private static final long INTERVAL_NANOS = Nanos.ofSeconds(1);

    private final MemoryBudget clients;
    private final long heapBytes;
    private final List<LongSupplier> states = new ArrayList<>();
    private final Timer timer;

    /** Starts to lend; {@code heapBytes} is the shard's part of the heap. */
    UnusedHeap(MemoryBudget clients, long heapBytes, Timers timers) {
        this.clients = clients;
        this.heapBytes = heapBytes;
        timer = timers.create("unused heap", this::lend);
        timer.startIn(INTERVAL_NANOS);
    }

    /** Adds a kind of state, by its size in bytes. */
    void count(LongSupplier stateBytes) {
        states.add(stateBytes);
    }

    private void lend() {
        clients.limitTo(HeapShare.clientBytes(heapBytes, states.stream().mapToLong(LongSupplier::getAsLong).sum()));
        timer.startIn(INTERVAL_NANOS);
    }
}
