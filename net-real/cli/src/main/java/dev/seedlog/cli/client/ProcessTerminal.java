package dev.seedlog.cli.client;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.seedlog.logging.LogOutput;
import java.io.Console;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Ansi;

/** The real terminal of this process. After a signal, process shutdown waits briefly for the command to finish. */
public final class ProcessTerminal implements Terminal {

    /** A command that is blocked in a write to a full pipe never ends. */
    private static final long MAX_SHUTDOWN_SECONDS = 5;
    private static final Duration MAX_SILENT_WAIT = Duration.ofSeconds(2);
    private static final Screen DEFAULT_SCREEN = new Screen(24, 80);
    private static final Pattern ROWS_AND_COLUMNS = Pattern.compile("([1-9]\\d{0,4}) ([1-9]\\d{0,4})\\s*");

    private final OutputStream out = new FileOutputStream(FileDescriptor.out);
    private final CountDownLatch ended = new CountDownLatch(1);

    /** Changes nothing in the process until a command begins. */
    public ProcessTerminal() {
    }

    @Override
    public InputStream in() {
        return System.in;
    }

    @Override
    public OutputStream out() {
        return out;
    }

    @Override
    public Map<String, String> environment() {
        return System.getenv();
    }

    @Override
    public boolean isInteractive() {
        return Ansi.AUTO.enabled();
    }

    /** Java cannot ask a terminal for its size, and shells do not export {@code LINES} and {@code COLUMNS}. */
    @Override
    public Screen screen() {
        try (InputStream output = new ProcessBuilder("stty", "size").redirectInput(new File("/dev/tty"))
                .redirectError(ProcessBuilder.Redirect.DISCARD).start().getInputStream()) {
            Matcher size = ROWS_AND_COLUMNS.matcher(new String(output.readAllBytes(), StandardCharsets.US_ASCII));
            return size.matches() ? new Screen(Integer.parseInt(size.group(1)), Integer.parseInt(size.group(2)))
                    : DEFAULT_SCREEN;
        } catch (IOException e) {
            return DEFAULT_SCREEN;
        }
    }

    @Override
    public Duration maxSilentWait() {
        return MAX_SILENT_WAIT;
    }

    @Override
    public @Nullable String askSecret(String prompt) {
        Console console = System.console();
        return console == null ? null : new String(requireNonNullElse(console.readPassword("%s", prompt), new char[0]));
    }

    @Override
    public boolean canAsk() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    @Override
    public @Nullable String ask(String prompt) {
        return requireNonNull(System.console()).readLine("%s", prompt);
    }

    @Override
    public void begin(Runnable interrupt) {
        // The command reports each failure itself, in one sentence.
        LogOutput.offByDefault();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            interrupt.run();
            try {
                ended.await(MAX_SHUTDOWN_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }, "interrupt"));
    }

    @Override
    public void end() {
        ended.countDown();
    }
}
