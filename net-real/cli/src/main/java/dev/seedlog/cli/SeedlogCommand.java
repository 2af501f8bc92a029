package dev.seedlog.cli;

import dev.seedlog.base.LateInit;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The root of all commands. It prints errors and sets the exit status. */
@Command(name = "seedlog", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class,
        synopsisSubcommandLabel = "COMMAND",
        description = "An event streaming platform that speaks the Apache Kafka protocol.",
        footer = {"", "Exit status: 0 success, 1 a check found a violation, 2 usage or configuration, 3 no progress,",
            "4 not deterministic, 5 the command itself failed.", "",
            "'seedlog COMMAND --help' describes a command."})
public final class SeedlogCommand implements Runnable {

    private static final int HELP_WIDTH = 110;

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
        line.addSubcommand(new CommandLine.HelpCommand());
        line.setUsageHelpWidth(HELP_WIDTH);
        return line;
    }

    /**
     * Runs a command.
     *
     * @return the exit status, see {@link ExitStatus}
     */
    public static int execute(CommandLine line, String... arguments) {
        line.setParameterExceptionHandler(SeedlogCommand::printUsageError);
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
        throw new ParameterException(spec.commandLine(), "which command?");
    }

    /** Prints the error in one line. */
    private static int printUsageError(ParameterException error, String[] arguments) {
        CommandLine command = error.getCommandLine();
        String name = command.getCommandSpec().qualifiedName();
        boolean noSuchCommand = command.getCommandSpec().parent() == null && arguments.length > 0
                && error instanceof UnmatchedArgumentException && !arguments[0].startsWith("-");
        String what = noSuchCommand ? "there is no command '" + arguments[0] + "'"
                : String.valueOf(error.getMessage()).lines().findFirst().orElse("");
        command.getErr().println(name + ": " + what + " ('" + name + " --help' shows the usage)");
        return ExitStatus.USAGE;
    }
}
