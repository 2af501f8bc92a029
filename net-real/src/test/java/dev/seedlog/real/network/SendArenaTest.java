package dev.seedlog.real.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SendArenaTest {
    private final SendArena arena = new SendArena(2 * SendArena.CHUNK_BYTES);

    private List<SendChunk> burst() {
        var parts = Stream.generate(() -> arena.withCapacity(1).newPart(SendArena.CHUNK_BYTES)).limit(10).toList();
        parts.forEach(arena::free);
        return parts.stream().map(SendChunk.Part::chunk).toList();
    }

    @Test
    void aBurstLeavesTheCurrentChunkAndTheShareOfFreeOnes() {
        List<SendChunk> first = burst();
        assertEquals(1 + 2, burst().stream().filter(first::contains).count());
    }
}
