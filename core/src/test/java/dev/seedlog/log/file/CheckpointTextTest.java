package dev.seedlog.log.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Decoding of Kafka's checkpoint format. */
class CheckpointTextTest {
    private static final int FIELDS = 3;

    /** Seed 468777488663. */
    @Test
    void aCheckpointThatIsTruncatedAtAnyByteIsCorrupt() {
        byte[] intact = CheckpointText.encodeWithChecksum(List.of("orders 0 17", "orders 1 4"), FIELDS);
        assertEquals(2, CheckpointText.decode("checkpoint", intact, FIELDS).size());

        for (int size = 1; size < intact.length; size++) {
            byte[] truncated = Arrays.copyOf(intact, size);
            assertThrows(CorruptFileException.class, () -> CheckpointText.decode("checkpoint", truncated, FIELDS),
                    "truncated to " + size + " bytes");
        }
    }
}
