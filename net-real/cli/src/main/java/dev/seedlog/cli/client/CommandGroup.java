package dev.seedlog.cli.client;

import dev.seedlog.base.LateInit;
import dev.seedlog.cli.help.Syntax;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that only has subcommands, such as {@code topic}. */
public abstract class CommandGroup implements Runnable {

    @Spec
    @LateInit
    private CommandSpec spec;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Shows this help.")
    private boolean help;

    /** For subclasses. */
    protected CommandGroup() {
    }

    @Override
    public final void run() {
        throw new ParameterException(spec.commandLine(), "specify one of "
                + String.join(", ", Syntax.subcommands(spec).stream().map(CommandSpec::name).toList()));
    }
}
