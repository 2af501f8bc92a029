package dev.seedlog.real.network;

import dev.seedlog.real.disk.RealFileRegion;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/**
 * A shard's pool of send buffers (chunks). Output is copied into the current chunk. Most output is sent at the end of
 * the same event loop iteration, so the chunk can be reused while it is still in the CPU cache. If a chunk fills up
 * with unsent bytes, it is retained until they are sent, and another chunk takes new output.
 */
final class SendArena {

    /** Smaller file regions are read into a chunk, because a transfer of their own would cost more. */
    static final int SMALL_REGION_BYTES = 32 * 1024;
    static final int MAX_VIEWS = 64;
    static final int CHUNK_BYTES = 64 * 1024;

    private static final int CROWDED_CHUNKS = 512;
    private static final int MAX_FREE_CHUNKS = 64;

    private final ArrayDeque<SendChunk> freeChunks = new ArrayDeque<>();
    private final ArrayDeque<RegionPart> freeRegionParts = new ArrayDeque<>();
    private final ByteBuffer[] views = new ByteBuffer[MAX_VIEWS];
    private final int maxFreeChunks;
    private SendChunk current = new SendChunk(CHUNK_BYTES);
    private int usedChunks = 1;

    /** Creates an arena that keeps up to so many bytes of free chunks. */
    SendArena(long maxFreeBytes) {
        this.maxFreeChunks = (int) Math.min(MAX_FREE_CHUNKS, maxFreeBytes / CHUNK_BYTES);
    }

    /** Whether many chunks have unsent bytes. */
    boolean isCrowded() {
        return usedChunks > CROWDED_CHUNKS;
    }

    /** Returns a chunk with at least this much free space. */
    SendChunk withCapacity(int bytes) {
        if (current.headroom() < bytes) {
            usedChunks++;
            SendChunk free = freeChunks.poll();
            current = free != null ? free : new SendChunk(CHUNK_BYTES);
        }
        return current;
    }

    RegionPart regionPart(RealFileRegion region) {
        RegionPart free = freeRegionParts.poll();
        RegionPart part = free != null ? free : new RegionPart();
        part.hold(region);
        return part;
    }

    /** The views for a gathered write. */
    ByteBuffer[] views() {
        return views;
    }

    /** Releases a part after it was sent or dropped. */
    void free(SendPart part) {
        if (part instanceof RegionPart region) {
            region.drop();
            if (freeRegionParts.size() < MAX_FREE_CHUNKS) {
                freeRegionParts.push(region);
            }
        } else {
            freePartOf(((SendChunk.Part) part).chunk());
        }
    }

    private void freePartOf(SendChunk chunk) {
        if (chunk.freePart() && chunk != current) {
            usedChunks--;
            if (freeChunks.size() < maxFreeChunks) {
                freeChunks.push(chunk);
            } else {
                chunk.destroy();
            }
        }
    }
}
