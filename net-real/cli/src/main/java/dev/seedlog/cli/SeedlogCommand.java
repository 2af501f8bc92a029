package dev.seedlog.cli;

import dev.seedlog.base.LateInit;
import dev.seedlog.cli.help.ArgumentOptions;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.cli.help.HelpPage;
import dev.seedlog.cli.help.Sections;
import dev.seedlog.cli.help.Sections.Section;
import dev.seedlog.cli.help.UsageError;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The top-level {@code seedlog} command, which prints errors and sets the exit status for all subcommands. */
@Command(name = "seedlog", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class,
        description = "An event streaming platform that speaks the Apache Kafka protocol.",
        footer = {"'seedlog COMMAND --help' describes a command.", "",
            "Exit status: 0 success, 1 a check found a violation, 2 usage or configuration, 3 no progress, 4 not"
                    + " deterministic, 5 the command itself failed."})
@Sections({@Section(title = "Run", commands = {"start", "cluster"}),
    @Section(title = "Topics and records", commands = {"topic", "produce", "consume", "group"}),
    @Section(title = "Operate a cluster",
            commands = {"status", "broker", "balance", "config", "user", "acl", "tier", "migrate", "debug"}),
    @Section(title = "Prepare and repair disks",
            commands = {"format", "info", "random-uuid", "recover", "discard-corrupt"}),
    @Section(title = "Test", commands = {"test-cluster", "sim", "replay", "storm", "workload", "check"})})
@Examples({"seedlog start",
    "seedlog topic create orders",
    "echo hello | seedlog produce orders",
    "seedlog consume orders --until end"})
public final class SeedlogCommand implements Runnable {

    @Spec
    @LateInit
    private CommandSpec spec;

    /**
     * A command line for some arguments. If they name a command, it has only that one, because reading the options of
     * all commands takes longer than most of them run.
     *
     * @param commands creates each command, by name
     */
    public static CommandLine commandLine(Map<String, Supplier<Object>> commands, String... arguments) {
        CommandLine line = new CommandLine(new SeedlogCommand());
        boolean isNamed = arguments.length > 0 && commands.containsKey(arguments[0]);
        commands.forEach((name, command) -> {
            if (!isNamed || name.equals(arguments[0])) {
                line.addSubcommand(name, command.get());
            }
        });
        if (!isNamed) {
            line.addSubcommand(new CompletionCommand()).addSubcommand(new VersionCommand())
                    .addSubcommand(new HelpCommand());
        }
        ArgumentOptions.install(line.getCommandSpec());
        // An argument that begins with @ is a time, a key or a password, and not the name of a file with arguments.
        line.setExpandAtFiles(false);
        HelpPage.install(line);
        return line;
    }

    /**
     * Runs a command.
     *
     * @return the exit status, see {@link ExitStatus}
     */
    public static int execute(CommandLine line, String... arguments) {
        line.setParameterExceptionHandler((error, typed) -> {
            error.getCommandLine().getErr().println(UsageError.describe(error));
            return ExitStatus.USAGE;
        });
        line.setExecutionExceptionHandler((failure, command, parsed) -> {
            failure.printStackTrace(command.getErr());
            return ExitStatus.FAILURE;
        });
        try {
            return line.execute(arguments);
        } catch (Error e) {
            // After an error such as OutOfMemoryError, the JVM would exit with the status for a violation.
            e.printStackTrace(line.getErr());
            return ExitStatus.FAILURE;
        }
    }

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }
}
