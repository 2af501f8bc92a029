package dev.seedlog.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.base.config.StandaloneDefaults;
import dev.seedlog.base.json.JsonObject;
import dev.seedlog.real.disk.FileAccess;
import dev.seedlog.server.security.AuditEvent;
import dev.seedlog.server.security.AuditLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The queues, files and JSON format of the audit log. */
class AuditOutputTest {

    @TempDir
    private Path directory;

    private static AuditEvent event(AuditEvent.Kind kind, String user, String resource) {
        return new AuditEvent(kind, new AuditEvent.Source(user, "host", "L", "c", "DeleteTopics"), "", resource,
                "SUCCESS", List.of("a", "b"));
    }

    @Test
    void rotationKeepsChangesDuringAFloodOfDenials() throws IOException {
        List<ConfigEntry> entries = new ArrayList<>(StandaloneDefaults.entries());
        entries.add(new ConfigEntry("seedlog.audit.log.dir", directory.toString(), "test"));
        entries.add(new ConfigEntry("seedlog.audit.log.file.bytes", "1024", "test"));
        NodeConfig node = NodeConfig.of(Config.of(entries));
        String hostile = "\"}\n\\" + (char) 0x1b + (char) 0x2028;
        for (int i = 0; i < 20; i++) {
            AuditOutput output = AuditOutput.open(node);
            new StderrLogger(AuditLog.AUDIT_LOGGER).info("{}", i == 0 ? event(AuditEvent.Kind.CHANGE, "a", hostile)
                    : event(AuditEvent.Kind.DENIED, "b".repeat(500), "x".repeat(500)));
            output.close();
        }
        String change = Files.readString(directory.resolve("changes.log"));
        assertTrue(change.matches("[ -~]+\n"), change);
        assertEquals(hostile, JsonObject.parse(change).text("resource"));
        assertTrue(Files.exists(directory.resolve("access.log.9")));
        assertFalse(Files.exists(directory.resolve("access.log.10")));
    }

    @Test
    void aFullQueueDropsAndCountsTheEventsOfTheLargestUser() throws InterruptedException {
        AuditQueue queue = new AuditQueue(10_000);
        for (int i = 0; i <= 1_000; i++) {
            queue.add(Instant.EPOCH, event(AuditEvent.Kind.CHANGE, i == 500 ? "bob" : "alice", "t"));
        }
        List<AuditEvent> events = queue.take().stream().map(AuditQueue.Entry::event).toList();
        int kept = events.size() - 2;
        assertEquals("bob", events.get(kept).user());
        assertEquals("alice", events.get(kept + 1).user());
        assertEquals(List.of("count=" + (1_000 - kept)), events.get(kept + 1).details());
    }

    @Test
    void aPartiallyWrittenLineIsWrittenAgain() throws IOException {
        Path path = Files.writeString(directory.resolve("changes.log"), "first\nsec");
        ByteBuffer lines = ByteBuffer.wrap("first\nsecond\n".getBytes(StandardCharsets.US_ASCII)).position(9);
        new AuditFile(path, 1024, FileAccess.OWNER).append(lines, false);
        assertEquals(List.of("first", "sec", "second"), Files.readAllLines(path));
    }
}
