package dev.seedlog.node.shard;

import dev.seedlog.base.HeapBudget;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.HeapReservation;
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
 * Lets a shard's client connections use heap that is not needed for long-lived state, such as replicas, producer ids
 * and groups. The client memory budget shrinks again as that state grows, and while any shard has reserved memory for a
 * large record ({@link HeapReservation}).
 */
final class UnusedHeap implements NodeHeap {
    private static final long INTERVAL_NANOS = Nanos.ofSeconds(1);
    private static final int HEADROOM_PART = 4;
    /** Reservations leave this fraction of the budget, or one user's large requests would get other users evicted. */
    private static final int KEPT_PART = 4;

    private final MemoryBudget clients;
    private final Shards shards;
    private final List<LongSupplier> states = new ArrayList<>();
    private final Timer timer;
    private long stateBytes;
    private long clientBytes;

    /** Starts adjusting the client memory budget periodically. */
    UnusedHeap(MemoryBudget clients, Shards shards, Timers timers) {
        this.clients = clients;
        this.shards = shards;
        clients.reserveFrom(this);
        timer = timers.create("unused heap", this::lend);
        timer.startIn(INTERVAL_NANOS);
    }

    /** Registers a supplier that reports the current size, in bytes, of one kind of long-lived state. */
    void count(LongSupplier sizeBytes) {
        states.add(sizeBytes);
    }

    private void lend() {
        if (shards.self() == shards.controlLoop()) {
            // The control loop has no such state, so its budget shrinks by the average state size per shard.
            stateBytes = shards.addTo(NodeTotal.STATE, 0) / shards.count();
        } else {
            long before = stateBytes;
            stateBytes = states.stream().mapToLong(LongSupplier::getAsLong).sum();
            shards.addTo(NodeTotal.STATE, stateBytes - before);
        }
        onUsageChanged();
        timer.startIn(INTERVAL_NANOS);
    }

    @Override
    public HeapReservation newReservation() {
        return new HeapReservation(shards);
    }

    @Override
    public void onUsageChanged() {
        shards.addTo(NodeTotal.CLIENTS, clients.usedBytes() - clientBytes);
        clientBytes = clients.usedBytes();
        long heapBytes = shards.memoryBytes() / shards.count();
        long besideReservations =
                HeapBudget.clientBytes(heapBytes,
                        stateBytes + shards.addTo(NodeTotal.RESERVATIONS, 0) / shards.count());
        // Reservations were granted in addition to the memory that clients already use. They may therefore delay new
        // requests, but must not lower the limit so far that a client is evicted.
        long besideState = HeapBudget.clientBytes(heapBytes, stateBytes);
        clients.limitTo(Math.min(besideState,
                Math.max(Math.max(besideReservations, besideState / KEPT_PART),
                        Math.min(clients.limitBytes(), clientBytes + clientBytes / HEADROOM_PART))));
    }
}
