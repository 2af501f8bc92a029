package dev.seedlog.node;

import dev.seedlog.base.HeapShare;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.HeapLoan;
import dev.seedlog.env.NodeTotal;
import dev.seedlog.env.Shards;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.request.memory.MemoryBudget;
import dev.seedlog.request.memory.NodeHeap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Lends the heap that a shard's stored state leaves unused to its clients. It takes it back as the state grows, and
 * while any shard has a {@link HeapLoan}.
 */
final class UnusedHeap implements NodeHeap {
    private static final long INTERVAL_NANOS = Nanos.ofSeconds(1);
    private static final int HEADROOM_PART = 4;

    private final MemoryBudget clients;
    private final Shards shards;
    private final List<LongSupplier> states = new ArrayList<>();
    private final Timer timer;
    private long stateBytes;
    private long clientBytes;

    /** Starts to lend. */
    UnusedHeap(MemoryBudget clients, Shards shards, Timers timers) {
        this.clients = clients;
        this.shards = shards;
        clients.borrowFrom(this);
        timer = timers.create("unused heap", this::lend);
        timer.startIn(INTERVAL_NANOS);
    }

    /** Adds a kind of state, by its size in bytes. */
    void count(LongSupplier sizeBytes) {
        states.add(sizeBytes);
    }

    private void lend() {
        long before = stateBytes;
        stateBytes = states.stream().mapToLong(LongSupplier::getAsLong).sum();
        shards.addTo(NodeTotal.STATE, stateBytes - before);
        onUsageChanged();
        timer.startIn(INTERVAL_NANOS);
    }

    @Override
    public HeapLoan newLoan() {
        return new HeapLoan(shards);
    }

    @Override
    public void onUsageChanged() {
        shards.addTo(NodeTotal.CLIENTS, clients.usedBytes() - clientBytes);
        clientBytes = clients.usedBytes();
        long heapBytes = shards.memoryBytes() / shards.count();
        long besideLoans =
                HeapShare.clientBytes(heapBytes, stateBytes + shards.addTo(NodeTotal.LOANS, 0) / shards.count());
        // Loans were granted beside the memory in use. So they make frames wait, and evict no client.
        clients.limitTo(Math.min(HeapShare.clientBytes(heapBytes, stateBytes),
                Math.max(besideLoans, Math.min(clients.limitBytes(), clientBytes + clientBytes / HEADROOM_PART))));
    }
}
