package dev.seedlog.metadata.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.base.Uuid;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The epochs of log directories only rise, and a directory with a lower epoch is recognized as a restored copy. */
class DirectoryEpochsTest {

    private static final Uuid FIRST = new Uuid(1, 2);
    private static final Uuid SECOND = new Uuid(3, 4);
    private static final Uuid THIRD = new Uuid(5, 6);

    private static DirectoryEpochs epochs(Map<Uuid, Long> byDirectory) {
        return new DirectoryEpochs(new TreeMap<>(byDirectory));
    }

    @Test
    void epochsAreReadAsTheyWereWritten() {
        DirectoryEpochs written = epochs(Map.of(FIRST, 1L, new Uuid(-1, Long.MIN_VALUE), Long.MAX_VALUE));

        assertEquals(written, DirectoryEpochs.from(written.toField()));
    }

    @Test
    void noDirectoryNeedsNoField() {
        assertNull(DirectoryEpochs.NONE.toField());
        assertEquals(DirectoryEpochs.NONE, DirectoryEpochs.from(null));
    }

    @Test
    void anUnknownDirectoryHasEpochZero() {
        assertEquals(7, epochs(Map.of(FIRST, 7L)).of(FIRST));
        assertEquals(0, epochs(Map.of(FIRST, 7L)).of(SECOND));
    }

    @Test
    void aReportRaisesEpochsAndNeverLowersThem() {
        DirectoryEpochs stored = epochs(Map.of(FIRST, 7L, SECOND, 7L));
        DirectoryEpochs reported = epochs(Map.of(FIRST, 6L, SECOND, 8L, THIRD, 1L));

        assertEquals(epochs(Map.of(FIRST, 7L, SECOND, 8L, THIRD, 1L)),
                stored.raisedTo(reported, List.of(FIRST, SECOND, THIRD)));
    }

    /** Otherwise a broker could make the controller store any number of directories. */
    @Test
    void aReportRaisesOnlyTheGivenDirectories() {
        DirectoryEpochs stored = epochs(Map.of(FIRST, 7L));

        assertEquals(stored, stored.raisedTo(epochs(Map.of(FIRST, 8L, SECOND, 8L)), List.of(THIRD)));
    }

    @Test
    void onlyADirectoryWithALowerEpochIsBehind() {
        DirectoryEpochs stored = epochs(Map.of(FIRST, 7L, SECOND, 7L, THIRD, 7L));

        assertEquals(List.of(FIRST), epochs(Map.of(FIRST, 6L, SECOND, 7L, THIRD, 8L)).behind(stored));
    }

    /** An offline directory is not reported, and a new one is not stored yet. */
    @Test
    void aDirectoryThatOnlyOneSideKnowsIsNotBehind() {
        assertEquals(List.of(), epochs(Map.of(FIRST, 1L)).behind(epochs(Map.of(SECOND, 7L))));
    }

    @Test
    void epochsAreImmutable() {
        TreeMap<Uuid, Long> given = new TreeMap<>(Map.of(FIRST, 7L));
        DirectoryEpochs epochs = new DirectoryEpochs(given);
        given.put(FIRST, 8L);

        assertEquals(7, epochs.of(FIRST));
        assertThrows(UnsupportedOperationException.class, () -> epochs.byDirectory().clear());
    }
}
