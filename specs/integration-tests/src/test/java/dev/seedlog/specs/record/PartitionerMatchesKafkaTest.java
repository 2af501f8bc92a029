package dev.seedlog.specs.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.client.produce.Partitioner;
import java.util.Random;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/** A key selects the same partition as in Kafka's Java producer. */
class PartitionerMatchesKafkaTest {

    @Test
    void keysOfAllLengthsHaveKafkasPartition() {
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            byte[] padded = new byte[1 + i % 40];
            random.nextBytes(padded);
            BufferSlice key = BufferSlice.of(padded).slice(1, padded.length - 1);
            int partitions = 1 + random.nextInt(10_000);
            assertEquals(Utils.toPositive(Utils.murmur2(key.toByteArray())) % partitions,
                    Partitioner.partitionOf(key, partitions));
        }
    }
}
