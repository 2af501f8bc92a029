package dev.seedlog.metadata.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaLogEndTest {

    /** A log with one digit for the leader epoch of each record. */
    private static ReplicaLogEnd log(String epochs, int highWatermark) {
        SortedMap<Integer, Long> uncommitted = new TreeMap<>();
        epochs.substring(highWatermark).chars()
                .forEach(digit -> uncommitted.put(digit - '0', (long) epochs.indexOf(digit)));
        int lastEpoch = epochs.isEmpty() ? -1 : epochs.charAt(epochs.length() - 1) - '0';
        return new ReplicaLogEnd(9, lastEpoch, epochs.length(), highWatermark, uncommitted);
    }

    @ParameterizedTest
    @CsvSource({"11, 0, '', true", "111, 0, 11, true", "1122, 1, 11, true", "1122, 3, 11, true", "1, 1, 11, false",
        "122, 1, 11, false", "113, 1, 12, false", "111, 3, 13, false"})
    void aLogCoversOnlyItsPrefixes(String epochs, int highWatermark, String other, boolean covers) {
        assertEquals(covers, log(epochs, highWatermark).covers(log(other, 0)));
    }

    /** The other log ends at offset 2, and has deleted its records. */
    @ParameterizedTest
    @CsvSource({"111, 0, 1, true", "112, 0, 1, true", "111, 0, 2, false", "122, 1, 1, false", "111, 1, -1, false",
        "111, 2, -1, true"})
    void deletedRecordsMustMatchToo(String epochs, int highWatermark, int epoch, boolean covers) {
        assertEquals(covers, log(epochs, highWatermark).covers(new ReplicaLogEnd(9, epoch, 2, 2, new TreeMap<>())));
    }
}
