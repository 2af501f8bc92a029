package dev.seedlog.env.contract;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.FlushDone;
import java.util.ArrayList;
import java.util.List;

/** Disk operations that a test waits for. Thread-safe. */
public final class Completions {

    /**
     * A completed operation.
     *
     * @param askedInTurn the turn of the shard that requested it
     * @param heardInTurn the turn of its completion
     * @param generation for a flush, its truncation generation
     * @param end for a flush, its end position
     * @param failure the error, or null
     */
    public record Completion(long askedInTurn, long heardInTurn, long generation, long end, DiskException failure) {
    }

    private final Script shard;
    private final List<Completion> heard = new ArrayList<>();

    /** Collects the completions on one shard. */
    public Completions(Script shard) {
        this.shard = shard;
    }

    /** The callback of one operation. Must be called on the shard, in the turn that requests the operation. */
    public DiskDone expect() {
        long asked = shard.turn();
        return failure -> add(new Completion(asked, shard.turn(), 0, 0, failure));
    }

    /** The callback of one flush. Must be called on the shard, in the turn that requests the flush. */
    public FlushDone expectFlush() {
        long asked = shard.turn();
        return (generation, end, failure) -> add(new Completion(asked, shard.turn(), generation, end, failure));
    }

    /** The number of completed operations. */
    public synchronized int count() {
        return heard.size();
    }

    /** The completed operations, in the order of their completion. */
    public synchronized List<Completion> heard() {
        return List.copyOf(heard);
    }

    /** Checks that no operation failed, and that none completed in the turn that requested it. */
    public void assertSucceededInLaterTurns() {
        for (Completion completion : heard()) {
            assertNull(completion.failure());
            assertTrue(completion.heardInTurn() > completion.askedInTurn(), completion.toString());
        }
    }

    private synchronized void add(Completion completion) {
        heard.add(completion);
    }
}
