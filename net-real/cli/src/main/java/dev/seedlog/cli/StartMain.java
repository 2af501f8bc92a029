package dev.seedlog.cli;

import picocli.CommandLine;

/** The main class for commands about nodes. It never loads the simulator. */
public final class StartMain {

    private StartMain() {
    }

    /** Runs the command and exits with its status. */
    public static void main(String[] arguments) {
        System.exit(SeedlogCommand.execute(commandLine(), arguments));
    }

    /** The commands for nodes: {@code start}, {@code format}, {@code cluster}. */
    public static CommandLine commandLine() {
        return SeedlogCommand.commandLine(new StartCommand(new RealNodeRunner(System.out, System.err)),
                new FormatCommand(), new RecoverCommand(), new ClusterCommand(StartMain.class));
    }
}
