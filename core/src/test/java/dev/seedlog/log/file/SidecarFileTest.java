package dev.seedlog.log.file;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Corruption of a sidecar file is always detected, and is never mistaken for an unknown format. */
class SidecarFileTest {

    private static final byte[] BODY = {0, '\n', -1, '7'};

    @ParameterizedTest
    @EnumSource
    void everyFlippedBitAndEveryTruncationIsCorruption(SidecarFile sidecar) {
        byte[] encoded = sidecar.encode(BODY);
        assertArrayEquals(BODY, sidecar.decode("path", encoded));
        for (int bit = 0; bit < encoded.length * Byte.SIZE; bit++) {
            byte[] flipped = encoded.clone();
            flipped[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            for (byte[] bad : List.of(flipped, Arrays.copyOf(encoded, bit / Byte.SIZE), new byte[bit])) {
                assertThrows(CorruptFileException.class, () -> sidecar.decode("path", bad));
            }
        }
    }

    @Test
    void theContentsOfAnotherSidecarFileAreCorruption() {
        byte[] epoch = SidecarFile.DIRECTORY_EPOCH.encodeText("42\n");
        assertThrows(CorruptFileException.class, () -> SidecarFile.COMMITTED_OFFSET.decode("path", epoch));
    }

    @Test
    void markerNamesNeverChange() {
        assertEquals(List.of(".seedlog_truncating", ".seedlog_tiered", ".seedlog_replaced", ".seedlog_unverified_end"),
                List.of(LogFileNames.TRUNCATING, LogFileNames.TIERED, LogFileNames.REPLACED,
                        LogFileNames.UNVERIFIED_END));
        assertEquals(List.of(CorruptionMarker.Kind.values()),
                Stream.of("7.seedlog_corrupt", "7.seedlog_unreplayed", "7.seedlog_missing", ".seedlog_incomplete")
                        .map(name -> CorruptionMarker.of(name).kind()).toList());
    }
}
