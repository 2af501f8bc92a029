package dev.seedlog.raft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the effects (I/O operations to perform) that the Raft state machine produces in one step, that is, while
 * processing one input. A reply is held back, possibly for several steps, until the epoch and vote that it reports are
 * durable. Every other effect is returned by the step that produced it.
 */
final class EffectQueue {

    private record HeldReply(long generation, RaftEffect reply) {
    }

    private final ArrayDeque<HeldReply> held = new ArrayDeque<>();
    private List<RaftEffect> effects = new ArrayList<>();

    void add(RaftEffect effect) {
        effects.add(effect);
    }

    /** Adds a reply that has to wait until the quorum state of {@code generation} is durable. */
    void addHeld(long generation, RaftEffect reply) {
        held.add(new HeldReply(generation, reply));
    }

    /** Releases the replies that waited for {@code generation} or an earlier one. */
    void release(long generation) {
        while (!held.isEmpty() && held.peekFirst().generation() <= generation) {
            effects.add(held.pollFirst().reply());
        }
    }

    List<RaftEffect> take() {
        List<RaftEffect> taken = effects;
        effects = new ArrayList<>();
        return taken;
    }
}
