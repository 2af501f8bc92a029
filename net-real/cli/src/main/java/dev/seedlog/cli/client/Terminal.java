package dev.seedlog.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A command's access to standard streams, environment variables and signals. Tests supply their own implementation. */
public interface Terminal {

    /** Standard input. */
    InputStream in();

    /** Standard output, without a buffer. Unlike {@link System#out}, it throws if a pipe is closed. */
    OutputStream out();

    /** The environment variables. */
    Map<String, String> environment();

    /** Whether standard output is a terminal that shows colours. */
    boolean isInteractive();

    /** The current size of an interactive terminal. */
    Screen screen();

    /** The time after which a command says what it waits for. */
    Duration maxSilentWait();

    /**
     * Asks the user for a line that is not echoed.
     *
     * @return null if standard input or output is no terminal
     */
    default @Nullable String askSecret(String prompt) {
        return null;
    }

    /** Whether standard input and output are a terminal, so that the user can be asked. */
    boolean canAsk();

    /**
     * Asks the user for a line. Requires {@link #canAsk}.
     *
     * @return null at the end of the input
     */
    @Nullable String ask(String prompt);

    /**
     * Called when a command starts.
     *
     * @param interrupt is called on another thread after Ctrl-C or SIGTERM
     */
    void begin(Runnable interrupt);

    /** The command has printed its last line. */
    void end();

    /**
     * Writes text to standard output.
     *
     * @throws CommandFailure if the output is closed or full
     */
    default void print(String text) {
        try {
            out().write(text.getBytes(UTF_8));
        } catch (IOException e) {
            throw CommandFailure.ofOutput(e);
        }
    }
}
