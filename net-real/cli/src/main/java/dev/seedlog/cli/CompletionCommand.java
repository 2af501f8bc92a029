package dev.seedlog.cli;

import dev.seedlog.base.LateInit;
import dev.seedlog.cli.help.CompletionScript;
import dev.seedlog.cli.help.Examples;
import java.io.PrintWriter;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the shell completion script for all commands. */
@Command(name = "completion", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class,
        description = {"Prints the script with which bash or zsh completes commands.", "",
            "Put the line for your shell into ~/.bashrc, or after compinit into ~/.zshrc."})
@Examples({"source <(seedlog completion bash)", "source <(seedlog completion zsh)"})
final class CompletionCommand implements Runnable {

    private static final List<String> SHELLS = List.of("bash", "zsh");

    @Spec
    @LateInit
    private CommandSpec spec;

    @Parameters(paramLabel = "SHELL", completionCandidates = Shells.class, description = "Either bash or zsh.")
    @LateInit
    private String shell;

    @Override
    public void run() {
        if (!SHELLS.contains(shell)) {
            throw new ParameterException(spec.commandLine(), "the shell '" + shell + "' is neither bash nor zsh");
        }
        PrintWriter out = spec.commandLine().getOut();
        out.print(CompletionScript.of(spec.root(), shell));
        out.flush();
    }

    /** The supported shells. */
    static final class Shells implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return SHELLS.iterator();
        }
    }
}
