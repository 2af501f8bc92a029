package dev.seedlog.log.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.GoldenFile;
import org.junit.jupiter.api.Test;

/** Pins the format of the directory epoch file. */
class DirectoryEpochTest {

    @Test
    void theEpochMatchesItsGoldenFile() {
        byte[] golden = GoldenFile.assertMatches("sidecar-directory-epoch-v1.txt", DirectoryEpoch.encode(42));
        assertEquals(42, DirectoryEpoch.decode("path", golden));
    }
}
