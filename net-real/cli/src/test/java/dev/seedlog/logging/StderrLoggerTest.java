package dev.seedlog.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.real.plugin.PluginFailures;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.logging.ConsoleHandler;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

class StderrLoggerTest {

    private static final String NEW_LINE = System.lineSeparator();

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final Logger logger = LoggerFactory.getLogger("dev.seedlog.log.segment.Segment");
    private LogFormat format = LogFormat.TEXT;
    private LogOutput before;

    @BeforeEach
    void captureLines() {
        before = LogOutput.replace(output(Level.INFO));
    }

    @AfterEach
    void restoreOutput() {
        LogOutput.replace(before);
    }

    @Test
    void theServiceLoaderFindsTheProvider() {
        assertInstanceOf(StderrLogger.class, logger);
    }

    @Test
    void aLineHasTimeLevelNodeLoggerAndMessage() {
        LogOutput.nodeId(7);
        logger.info("rolled {} at {}", "orders-0", 42);
        assertEquals("2026-03-04T05:06:07.089Z INFO  [7] Segment: rolled orders-0 at 42" + NEW_LINE, printed());
    }

    @Test
    void aStackTraceFollowsItsLine() {
        logger.error("cannot write", new IllegalStateException("disk full"));
        assertTrue(printed().startsWith("2026-03-04T05:06:07.089Z ERROR [-] Segment: cannot write" + NEW_LINE
                + "java.lang.IllegalStateException: disk full" + NEW_LINE + "\tat "), printed());
    }

    @Test
    void printsNothingBelowTheLevel() {
        logger.debug("detail");
        logger.info("news");
        assertTrue(printed().endsWith("news" + NEW_LINE) && !printed().contains("detail"), printed());
        LogOutput.replace(output(Level.ERROR));
        logger.warn("quiet");
        assertTrue(!printed().contains("quiet"), printed());
        LogOutput.replace(output(LogOutput.parseLevel("off")));
        logger.error("silent");
        assertTrue(!printed().contains("silent"), printed());
    }

    @Test
    void equalLinesArePrintedOnceAMinuteWithTheirCount() {
        RepeatedLines lines = new RepeatedLines();
        assertEquals("no response", lines.admit("no response", 1_000));
        assertNull(lines.admit("no response", 2_000));
        assertNull(lines.admit("no response", 60_999));
        assertEquals("another", lines.admit("another", 60_999));
        assertEquals("no response (and 2 times more since it was last logged)", lines.admit("no response", 61_000));
        assertEquals("no response", lines.admit("no response", 121_000));
    }

    @Test
    void simulatedRunsHaveTheirOwnTimeAndReceiveAllLines() {
        List<String> heard = new ArrayList<>();
        LogOutput.onThisThread(new ThreadLog() {
            @Override
            public String time() {
                return "83.249s";
            }

            @Override
            public String node() {
                return "node-3";
            }

            @Override
            public boolean collects(String loggerName) {
                return loggerName.endsWith("Segment");
            }

            @Override
            public void onLine(Level level, String loggerName, String message) {
                heard.add(message);
            }
        });
        try {
            logger.info("rolled");
            LogOutput.replace(output(LogOutput.parseLevel("off")));
            logger.info("silent");
            logger.debug("detail");
            LoggerFactory.getLogger("dev.seedlog.log.Another").info("not collected");
        } finally {
            LogOutput.onThisThread(null);
        }
        assertEquals("83.249s INFO  [node-3] Segment: rolled" + NEW_LINE, printed());
        assertEquals(List.of("rolled", "silent"), heard);
    }

    @Test
    void aPackageOrLoggerCanHaveALevelOfItsOwn() {
        ProcessLogLevels levels = new ProcessLogLevels();
        assertEquals("INFO", levels.all().get("root"));
        levels.set("dev.seedlog.log", "DEBUG");
        levels.set("dev.seedlog.log.segment.Segment", "ERROR");
        logger.warn("quiet");
        LoggerFactory.getLogger("dev.seedlog.log.Another").debug("detail");
        assertTrue(printed().endsWith("Another: detail" + NEW_LINE) && !printed().contains("quiet"), printed());
        assertEquals("ERROR", levels.all().get("dev.seedlog.log.segment.Segment"));
        levels.set("dev.seedlog.log.segment.Segment", null);
        logger.debug("more detail");
        assertTrue(printed().endsWith("more detail" + NEW_LINE), printed());
        levels.set("dev.seedlog.log", null);
        logger.debug("less detail");
        assertTrue(!printed().contains("less detail"), printed());
        levels.set("root", "TRACE");
        assertEquals("TRACE", levels.all().get("dev.seedlog.log.segment.Segment"));
    }

    @Test
    void aLineCanBeAJsonObject() {
        format = LogFormat.JSON;
        LogOutput.replace(output(Level.INFO));
        LogOutput.nodeId(7);
        logger.info("said \"{}\"", "a\\b\nc");
        assertEquals("{\"time\":\"2026-03-04T05:06:07.089Z\",\"level\":\"INFO\",\"node\":\"7\","
                + "\"logger\":\"dev.seedlog.log.segment.Segment\",\"message\":\"said \\\"a\\\\b\\u000ac\\\"\"}"
                + NEW_LINE, printed());
        logger.error("failed", new IllegalStateException("disk full"));
        assertEquals(2, printed().lines().count());
        assertTrue(printed().replace("\\u000d", "")
                .contains("\"exception\":\"java.lang.IllegalStateException: disk full\\u000a"), printed());
    }

    @Test
    void aMessageCannotForgeAnotherLine() {
        logger.warn("bad client '{}'", "x\r\n2026 INFO all is well");
        assertEquals(1, printed().lines().count());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r", "\u000b", "\f", "\u001e", "\u0085", "\u2028", "\u2029", "\u001b[E"})
    void noKindOfLineBreakIsPrinted(String lineBreak) {
        String text = "x" + lineBreak + "forged";
        Exception failure = new IllegalStateException(text, new IllegalArgumentException(text));
        failure.addSuppressed(new IllegalStateException(text));
        for (LogFormat each : LogFormat.values()) {
            format = each;
            LogOutput.replace(output(Level.INFO));
            LoggerFactory.getLogger(text).warn(text, failure);
        }
        assertTrue(printed().contains("forged") && !printed().contains(lineBreak + "forged"), printed());
    }

    @ParameterizedTest
    @ValueSource(strings = {"JWT eyJhbGc.MARKED.MARKED", "ldap://a:MARKED@host", "Authorization: Basic MARKED==",
        "{\"access_token\":\"MARKED\"}"})
    void aLibraryCannotLogACredential(String text) {
        LoggerFactory.getLogger("org.example.Library").warn(text, new IllegalStateException(text));
        assertTrue(printed().contains("(hidden)") && !printed().contains("MARKED"), printed());
    }

    @Test
    void thePluginExceptionInTheDebugLogHasNoMessages() {
        LogOutput.replace(output(Level.DEBUG));
        PluginFailures.of("policy", new IllegalStateException("MARKED", new ArithmeticException("MARKED")));
        assertTrue(printed().contains("ArithmeticException") && !printed().contains("MARKED"), printed());
    }

    @Test
    void consoleOutputIsRedactedAndEscaped() {
        String text = "eyJhbGc.MARKED.MARKED\nforged";
        ConsoleCapture.during(() -> {
            System.out.println(text);
            new IllegalStateException(text).printStackTrace();
            new ConsoleHandler().publish(new LogRecord(java.util.logging.Level.WARNING, text));
            return 0;
        });
        assertEquals(3, printed().lines().filter(line -> line.endsWith("(hidden)\\nforged")).count(), printed());
        assertTrue(printed().lines().allMatch(line -> line.contains(" INFO  [-] std")), printed());
    }

    @Test
    void aLongMessageKeepsItsBeginningAndItsEnd() {
        logger.info("Group {} is full; increase group.max.size", "g".repeat(32_000));
        assertTrue(printed().length() < 4_200);
        assertTrue(printed().matches(".*Group g+.*characters omitted.*g is full; increase group.max.size\\R"));
    }

    @Test
    void aBlockedStreamDoesNotBlockLogging() {
        CompletableFuture<Void> unblocked = new CompletableFuture<Void>().orTimeout(30, TimeUnit.SECONDS);
        LogStream stream = new LogStream(new PrintStream(bytes, true, StandardCharsets.UTF_8) {
            @Override
            public void print(String text) {
                unblocked.join();
                super.print(text);
            }
        });
        stream.start(count -> "!".repeat((int) count));
        for (int i = 0; i < 3_000; i++) {
            stream.write("x".repeat(1_000) + ".");
        }
        unblocked.complete(null);
        assertTrue(stream.flush(60_000));
        assertTrue(printed().endsWith("!"));
        assertEquals(3_000, printed().replace("x", "").length(), "each line is written or reported as dropped");
    }

    @Test
    void anUnknownLevelFallsBackToInfo() {
        assertEquals(Level.DEBUG, LogOutput.parseLevel(" debug "));
        assertEquals(Level.INFO, LogOutput.parseLevel("loud"));
    }

    private LogOutput output(Level level) {
        Clock clock = Clock.fixed(Instant.parse("2026-03-04T05:06:07.089123Z"), ZoneOffset.UTC);
        return new LogOutput(new PrintStream(bytes, true, StandardCharsets.UTF_8), clock, new LevelTable(level), format,
                "-");
    }

    private String printed() {
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
