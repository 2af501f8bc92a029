package dev.seedlog.cli;

import dev.seedlog.base.LateInit;
import dev.seedlog.cli.help.Examples;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the version, as the option {@code --version} does. */
@Command(name = "version", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class,
        description = "Prints the version and the commit of this program.")
@Examples("seedlog version")
final class VersionCommand implements Runnable {

    @Spec
    @LateInit
    private CommandSpec spec;

    @Override
    public void run() {
        spec.commandLine().printVersionHelp(spec.commandLine().getOut());
    }
}
