package dev.seedlog.server.txn;

import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.txn.ProducerIds;
import dev.seedlog.wire.message.AllocateProducerIdsResponse;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/** Hands out producer ids on a shard, from blocks that the controller allocates (KIP-730). */
public final class ProducerIdBlocks implements ProducerIds {

    private static final int MAX_WAITING = 10_000;

    private final Consumer<Reply<AllocateProducerIdsResponse>> controller;
    private final ArrayDeque<Waiter> waiting = new ArrayDeque<>();
    private long nextId;
    private long blockEnd;
    private boolean isAsking;

    private record Waiter(Runnable onAvailable, Runnable onFailure) {
    }

    /** {@code controller} requests a block of producer ids. */
    public ProducerIdBlocks(Consumer<Reply<AllocateProducerIdsResponse>> controller) {
        this.controller = controller;
    }

    @Override
    public long next() {
        if (nextId < blockEnd) {
            return nextId++;
        }
        ask();
        return ProducerIdAndEpoch.NO_ID;
    }

    /**
     * Runs an action as soon as {@link #next} has an id for it, perhaps immediately.
     *
     * @param onFailure runs instead if the controller does not respond, or if too many actions wait
     */
    public void await(Runnable onAvailable, Runnable onFailure) {
        if (nextId < blockEnd) {
            onAvailable.run();
        } else if (waiting.size() >= MAX_WAITING) {
            onFailure.run();
        } else {
            waiting.add(new Waiter(onAvailable, onFailure));
            ask();
        }
    }

    private void ask() {
        if (isAsking) {
            return;
        }
        isAsking = true;
        controller.accept(new Reply<AllocateProducerIdsResponse>() {
            @Override
            public void respond(AllocateProducerIdsResponse block) {
                isAsking = false;
                if (block.errorCode() == 0) {
                    nextId = block.producerIdStart();
                    blockEnd = nextId + block.producerIdLen();
                    serveWaiting();
                } else {
                    failWaiting();
                }
            }

            @Override
            public void reject(Rejection rejection) {
                isAsking = false;
                failWaiting();
            }
        });
    }

    private void serveWaiting() {
        while (!waiting.isEmpty() && nextId < blockEnd) {
            waiting.poll().onAvailable.run();
        }
        if (!waiting.isEmpty()) {
            ask();
        }
    }

    /** The producers retry. By then there may be a controller. */
    private void failWaiting() {
        while (!waiting.isEmpty()) {
            waiting.poll().onFailure.run();
        }
    }
}
