package dev.seedlog.real.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.DiskException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryFlushTest {

    @TempDir
    private Path directory;
    private final List<DiskException> told = new ArrayList<>();

    @Test
    void onlyRequestsBeforeItsStartShareAFlush() {
        DirectoryFlush flush = new DirectoryFlush(directory, directory.toString(), told::add);
        assertTrue(flush.join(told::add));
        assertNull(flush.run());
        assertFalse(flush.join(told::add), "what was done since may not be covered");
        flush.complete(null);
        assertEquals(2, told.size());
    }

    @Test
    void aFailureIsReportedToAllRequests() {
        DirectoryFlush flush = new DirectoryFlush(directory.resolve("none"), "none", told::add);
        flush.join(told::add);
        DiskException failure = flush.run();
        assertEquals(DiskException.Kind.FLUSH_FAILED, failure.kind());
        flush.complete(failure);
        assertEquals(List.of(failure, failure), told);
    }
}
