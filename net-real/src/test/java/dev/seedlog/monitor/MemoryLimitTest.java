package dev.seedlog.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryLimitTest {

    @ParameterizedTest
    @CsvSource({"512, 128, 256", "512, 384, 0", "512, 400, -16", "2048, 2048, -512", "8192, 4096, 3072"})
    void aHeapNeedsSpaceForOffHeapMemory(long limitMib, long heapMib, long headroomMib) {
        MemoryLimit memory = new MemoryLimit(limitMib << 20, heapMib << 20);

        assertEquals(headroomMib << 20, memory.headroomBytes());
        assertEquals(headroomMib < 0, memory.warning().isPresent());
    }
}
