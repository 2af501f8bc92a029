package dev.seedlog.specs.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.cli.CapturedText;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.cli.SeedlogCommand;
import dev.seedlog.cli.client.Screen;
import dev.seedlog.cli.client.Terminal;
import dev.seedlog.cli.main.Main;
import dev.seedlog.sim.driver.ClusterDriver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import picocli.CommandLine;

/** A client command that runs in this JVM, on a thread and with a terminal of its own. */
public final class CommandRun {

    private static final long MAX_SECONDS = 60;
    private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final StringWriter err = new CapturedText();
    private final Map<String, String> environment = new TreeMap<>();
    private final CompletableFuture<Runnable> interrupt = new CompletableFuture<>();
    private final CompletableFuture<Integer> status = new CompletableFuture<>();
    private InputStream in = InputStream.nullInputStream();
    private OutputStream sink = out;
    private boolean isInteractive;
    private String answer;
    private Screen screen = new Screen(24, 80);
    private Duration maxSilentWait = Duration.ofDays(1);

    private CommandRun() {
    }

    /** Runs a command against a real cluster to its end. Blanks divide the arguments, except in single quotes. */
    public static CommandRun of(ClusterDriver cluster, String line) {
        return against(cluster.bootstrapServers()).run(line);
    }

    /** Begins to describe a run against these bootstrap servers. */
    public static CommandRun against(String bootstrapServers) {
        return new CommandRun().variable("SEEDLOG_BOOTSTRAP_SERVER", bootstrapServers);
    }

    /** Sets an environment variable. */
    public CommandRun variable(String name, String value) {
        environment.put(name, value);
        return this;
    }

    /** Sets standard input. */
    public CommandRun input(InputStream input) {
        in = input;
        return this;
    }

    /** Sets standard input. */
    public CommandRun input(String text) {
        return input(new ByteArrayInputStream(text.getBytes(UTF_8)));
    }

    /** Replaces standard output. */
    public CommandRun output(OutputStream output) {
        sink = output;
        return this;
    }

    /** Makes standard output a terminal. */
    public CommandRun interactive() {
        isInteractive = true;
        return this;
    }

    /** Makes standard output a terminal of this size. */
    public CommandRun interactive(Screen size) {
        screen = size;
        return interactive();
    }

    /** Makes standard input and output a terminal, at which the user answers each question with this line. */
    public CommandRun answering(String line) {
        answer = line;
        return this;
    }

    /** Makes the command report immediately what it is waiting for. Otherwise it never does, even on a slow host. */
    public CommandRun withWaitNotices() {
        maxSilentWait = Duration.ofMillis(1);
        return this;
    }

    /** Runs the command to its end. */
    public CommandRun run(String line) {
        start(line).status();
        return this;
    }

    /** Starts the command. */
    public CommandRun start(String line) {
        String[] arguments = WORD.matcher(line).results()
                .map(word -> word.group(1) != null ? word.group(1) : word.group(2)).toArray(String[]::new);
        PrintWriter help = new PrintWriter(out, true, UTF_8);
        CommandLine root = SeedlogCommand.commandLine(Main.commands(new TestTerminal()), arguments).setOut(help)
                .setErr(new PrintWriter(err, true));
        status.completeAsync(() -> SeedlogCommand.execute(root, arguments), task -> new Thread(task, line).start());
        return this;
    }

    /** Presses Ctrl-C. */
    public CommandRun interrupt() {
        interrupt.orTimeout(MAX_SECONDS, TimeUnit.SECONDS).join().run();
        return this;
    }

    /** Waits for the exit status. */
    public int status() {
        return status.orTimeout(MAX_SECONDS, TimeUnit.SECONDS).join();
    }

    /** Standard output so far. */
    public String out() {
        return out.toString(UTF_8).replace(System.lineSeparator(), "\n");
    }

    /** Standard output so far. */
    public byte[] outBytes() {
        return out.toByteArray();
    }

    /** Standard error so far. */
    public String err() {
        return err.toString();
    }

    /** Asserts that the command succeeds, and returns its output. */
    public String succeeds() {
        assertEquals(ExitStatus.OK, status(), this::err);
        return out();
    }

    /** Asserts that the command ends with this status and one line of errors, which contains the text. */
    public CommandRun fails(int expectedStatus, String text) {
        assertEquals(expectedStatus, status(), this::err);
        assertTrue(err().contains(text) && err().lines().count() == 1, this::err);
        return this;
    }

    /** Asserts that the command ends with this status and no error. */
    public void endsSilently(int expectedStatus) {
        assertEquals(expectedStatus, status(), this::err);
        assertEquals("", err());
    }

    private final class TestTerminal implements Terminal {

        @Override
        public InputStream in() {
            return in;
        }

        @Override
        public OutputStream out() {
            return sink;
        }

        @Override
        public Map<String, String> environment() {
            return environment;
        }

        @Override
        public boolean isInteractive() {
            return isInteractive;
        }

        @Override
        public Screen screen() {
            return screen;
        }

        @Override
        public Duration maxSilentWait() {
            return maxSilentWait;
        }

        @Override
        public boolean canAsk() {
            return answer != null;
        }

        @Override
        public String ask(String prompt) {
            print(prompt);
            return answer;
        }

        @Override
        public void begin(Runnable onInterrupt) {
            interrupt.complete(onInterrupt);
        }

        @Override
        public void end() {
        }
    }
}
