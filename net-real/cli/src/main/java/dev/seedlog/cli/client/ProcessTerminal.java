package dev.seedlog.cli.client;

import static java.util.Objects.requireNonNullElse;

import dev.seedlog.logging.LogOutput;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Ansi;

/** The terminal of this process. After a signal, the process ends when the command has ended. */
public final class ProcessTerminal implements Terminal {

    /** A command that is blocked in a write to a full pipe never ends. */
    private static final long MAX_SHUTDOWN_SECONDS = 5;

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

    @Override
    public @Nullable String askSecret(String prompt) {
        Console console = System.console();
        return console == null ? null : new String(requireNonNullElse(console.readPassword("%s", prompt), new char[0]));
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
