package dev.seedlog.cli.client;

import dev.seedlog.base.LateInit;
import dev.seedlog.cli.ExitStatus;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Base class for commands that print results as text or, with {@code --json}, as JSON. Subclasses report errors by
 * throwing {@link CommandFailure}.
 */
@Command(sortOptions = false, sortSynopsis = false, abbreviateSynopsis = true)
public abstract class TerminalCommand implements Callable<Integer> {

    /** The help lists the options of all commands after a command's own. */
    static final int COMMON_OPTIONS = 100;

    @Spec
    @LateInit
    private CommandSpec spec;

    @Option(names = "--json", order = COMMON_OPTIONS, description = "Prints JSON.")
    private boolean json;

    @Option(names = {"-h", "--help"}, order = 2 * COMMON_OPTIONS, usageHelp = true, description = "Shows this help.")
    private boolean help;

    @LateInit
    private Terminal terminal;

    private final CompletableFuture<Void> interruption = new CompletableFuture<>();

    /** For subclasses. */
    protected TerminalCommand() {
    }

    /** The command line of such a command or of a {@link CommandGroup}. */
    public static CommandLine commandLine(Class<?> command, Terminal terminal) {
        return new CommandLine(command, new IFactory() {
            @Override
            public <K> K create(Class<K> type) throws Exception {
                K created = CommandLine.defaultFactory().create(type);
                if (created instanceof TerminalCommand leaf) {
                    leaf.terminal = terminal;
                }
                return created;
            }
        });
    }

    @Override
    public final Integer call() {
        terminal.begin(() -> interruption.complete(null));
        try {
            run();
            return ExitStatus.OK;
        } catch (CommandFailure e) {
            e.sentences().forEach(this::warn);
            return e.exitStatus();
        } finally {
            terminal.end();
        }
    }

    /**
     * Does the work of the command.
     *
     * @throws CommandFailure if it fails
     */
    protected abstract void run();

    /** Connects to a cluster for some work. */
    protected final void withSession(ConnectionOptions connection, Consumer<ClientSession> work) {
        try (ClientSession session = new ClientSession(connection.resolve(terminal.environment()), interruption,
                new WaitNotices(terminal.maxSilentWait(), this::warn))) {
            session.connect();
            work.accept(session);
        }
    }

    /** Completes after Ctrl-C or SIGTERM. */
    protected final CompletableFuture<Void> interruption() {
        return interruption;
    }

    protected final Terminal terminal() {
        return terminal;
    }

    /** Whether {@code --json} is set. */
    protected final boolean isJson() {
        return json;
    }

    /** Prints a result as text, or as one line of JSON. */
    protected final void print(Printable result) {
        terminal.print(json ? result.json() + "\n" : result.text(terminal.isInteractive()));
    }

    /**
     * Prints the changes that succeeded, if there are any.
     *
     * @throws CommandFailure if some failed
     */
    protected final void printOutcome(Table succeeded, List<CommandFailure> failures) {
        if (!succeeded.isEmpty()) {
            print(succeeded);
        }
        CommandFailure.throwAll(failures);
    }

    /** Prints a sentence that is no result to standard error. */
    protected final void warn(String sentence) {
        spec.commandLine().getErr().println(spec.qualifiedName() + ": " + Cell.printable(sentence));
    }
}
