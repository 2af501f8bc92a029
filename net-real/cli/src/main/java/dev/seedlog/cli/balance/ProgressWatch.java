package dev.seedlog.cli.balance;

import dev.seedlog.cli.client.Cell;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.wire.extension.BalancerStatusField;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Polls the replica balancer's status, and prints the progress and any stalls whenever they change. */
final class ProgressWatch {
    private static final long INTERVAL_MS = 500;
    private static final Duration MIN_GAP_OF_LINES = Duration.ofSeconds(2);
    private static final int SHOWN_STALLS = 3;

    private final ClientSession session;
    private final Consumer<String> printer;
    private String progress = "";
    private long progressNanos = System.nanoTime() - MIN_GAP_OF_LINES.toNanos();
    private List<String> problems = List.of();

    ProgressWatch(ClientSession session, Consumer<String> printer) {
        this.session = session;
        this.printer = printer;
    }

    /**
     * Returns the first status that meets a condition. A cluster that does not respond is waited for, because the work
     * outlasts a failover.
     *
     * @throws CommandFailure if the status is denied, and after Ctrl-C
     */
    BalancerStatusField until(Predicate<BalancerStatusField> isOver) {
        do {
            Pending<BalancerStatusField> poll = session.start("read the balancer's status", BalancerCalls.status());
            try {
                BalancerStatusField status = poll.get();
                if (isOver.test(status)) {
                    return status;
                }
                show(status);
            } catch (CommandFailure e) {
                if (e.kind() == CommandFailure.Kind.UNAVAILABLE) {
                    showProblems(List.of(String.valueOf(e.getMessage())));
                } else if (e.kind() != CommandFailure.Kind.INTERRUPTED) {
                    throw e;
                }
            }
        } while (session.sleep(INTERVAL_MS));
        throw new CommandFailure(CommandFailure.Kind.INTERRUPTED,
                "the controller continues; 'seedlog balance status' shows the progress");
    }

    private void show(BalancerStatusField status) {
        int left = status.moves().size() + status.waitingMoves();
        String line = left + (left == 1 ? " reassignment" : " reassignments") + " and "
                + Cell.ofBytes(BalancerViews.remainingBytes(status)).text() + " left, " + status.moves().size()
                + " running";
        if (BalancerViews.hasPlan(status) && left > 0 && !line.equals(progress)
                && System.nanoTime() - progressNanos >= MIN_GAP_OF_LINES.toNanos()) {
            printer.accept(line);
            progress = line;
            progressNanos = System.nanoTime();
        }
        showProblems(status.stalls().stream().limit(SHOWN_STALLS).map(stall -> stall.subject() + " " + stall.reason())
                .toList());
    }

    private void showProblems(List<String> current) {
        current.stream().filter(problem -> !problems.contains(problem))
                .forEach(problem -> printer.accept("waiting: " + problem));
        problems = current;
    }
}
