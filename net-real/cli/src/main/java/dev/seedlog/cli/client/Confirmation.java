package dev.seedlog.cli.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** Asks a user at a terminal before a command deletes records. A script, which has no terminal, is not asked. */
public final class Confirmation {

    @Option(names = {"-y", "--yes"}, description = "Does not ask for confirmation on a terminal.")
    private boolean isConfirmed;

    /** For picocli. */
    public Confirmation() {
    }

    /**
     * Shows what the command will delete, and returns if the user agrees.
     *
     * @param interruption completes after Ctrl-C
     * @throws CommandFailure if the user does not agree
     */
    public void require(Terminal terminal, CompletableFuture<Void> interruption, Supplier<Table> plan,
            String question) {
        if (isConfirmed || !terminal.canAsk()) {
            return;
        }
        Table deletions = plan.get();
        if (deletions.isEmpty()) {
            return;
        }
        String prompt = deletions.text(terminal.isInteractive()) + question + " [y/N] ";
        // Ctrl-C does not end a read from the console.
        CompletableFuture<String> answer = CompletableFuture.supplyAsync(() -> String.valueOf(terminal.ask(prompt)),
                Thread.ofPlatform().daemon()::start);
        CompletableFuture.anyOf(answer, interruption).join();
        if (interruption.isDone()) {
            throw new CommandFailure(CommandFailure.Kind.INTERRUPTED, "interrupted; nothing was deleted");
        }
        if (!answer.join().strip().matches("(?i)y|yes")) {
            throw CommandFailure.failed("not confirmed; nothing was deleted");
        }
    }
}
