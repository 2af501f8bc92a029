package dev.seedlog.log;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.DiskFile;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.segment.CorruptRange;
import dev.seedlog.log.segment.Segment;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads from an open log in which a batch's base offset, which the checksum does not cover, has become corrupt. */
class CorruptBaseOffsetTest {
    private static final int BATCHES = 12;

    private final LogWorld world = LogWorld.on(new MemoryDisk());

    /** Seed 232731000117. The first four batches fill an index interval, so some lookups start at an index entry. */
    @ParameterizedTest
    @ValueSource(longs = {0, 1, 4, 5})
    void anEarlierBatchIsNotReturnedInPlaceOfTheRequestedBatch(long corruptOffset) {
        PartitionLog log = world.start().beginRun().create();
        for (int i = 0; i < BATCHES; i++) {
            LogWorld.append(log, Batches.at(world.nowMs).records(1, i < 4 ? 1_100 : 10), 0);
            world.turns(3);
        }
        world.stop();
        PartitionLog loaded = world.start().load();
        Segment segment = LogInternals.segments(loaded).first();
        long requestedOffset = corruptOffset + 2;

        write(segment.file(), segment.positionOf(corruptOffset), requestedOffset);

        assertThrows(CorruptFileException.class, () -> loaded.read(requestedOffset, 1, true, BATCHES));
    }

    @Test
    void theBatchAfterAKnownHoleIsReadable() {
        PartitionLog log = world.start().beginRun().create();
        LogWorld.append(log, Batches.at(world.nowMs).records(1, 10), 0);
        LogWorld.append(log, Batches.at(world.nowMs).records(1, 10), 0);
        LogWorld.append(log, Batches.at(world.nowMs).records(9, 10), 0);
        world.stop();
        PartitionLog loaded = world.start().load();
        Segment segment = LogInternals.segments(loaded).first();
        int position = segment.positionOf(1);
        write(segment.file(), position, 10);
        loaded.corruption().add(segment, new CorruptRange(1, 10, position, position, "its records are missing"));

        assertDoesNotThrow(() -> loaded.read(10, 1, true, 11));
    }

    private static void write(DiskFile file, int position, long baseOffset) {
        UnsafeBuffer bytes = new UnsafeBuffer(ByteBuffer.allocate(Long.BYTES).putLong(baseOffset).array());
        file.write(position, new BufferSlice[] {new BufferSlice(bytes, 0, Long.BYTES)}, 1);
    }
}
