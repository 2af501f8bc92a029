package dev.seedlog.cli.balance;

import dev.seedlog.cli.client.Cell;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.cli.client.Table;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.client.admin.BrokerDisks;
import dev.seedlog.client.admin.BrokerDisks.PlannedMove;
import dev.seedlog.client.admin.ClusterCalls;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Plans and runs the log directory moves with which {@code seedlog balance} evens out each broker's disks. */
final class DiskBalancing {
    private static final long POLL_MS = 500;
    private static final int MAX_RUNNING_PER_BROKER = 5;
    private static final long STALL_WARNING_MS = 60_000;
    private static final long STALL_TIMEOUT_MS = 600_000;

    private final ClientSession session;
    private final Consumer<String> printer;
    private final List<BrokerMoves> brokers = new ArrayList<>();
    private final Table cordoned = new Table("BROKER", "DIRECTORY", "REPLICAS");
    private final Map<Integer, Progress> progressByBroker = new LinkedHashMap<>();

    /** A broker's {@link BrokerDisks#copiedBytes()}, and how long that value has been unchanged. */
    private record Progress(long copiedBytes, long stalledMs) {
    }

    private record BrokerMoves(ClusterCalls.Broker broker, Deque<PlannedMove> waiting, List<PlannedMove> running) {
        boolean isDone() {
            return waiting.isEmpty() && running.isEmpty();
        }
    }

    /** Plans the moves of all brokers that are running and not in maintenance mode. */
    DiskBalancing(ClientSession session, Function<BrokerDisks, List<PlannedMove>> planner, Consumer<String> printer) {
        this.session = session;
        this.printer = printer;
        List<Integer> inMaintenance =
                session.call("read the balancer's status", BalancerCalls.status()).inMaintenance();
        Map<ClusterCalls.Broker, Pending<BrokerDisks>> calls = new LinkedHashMap<>();
        session.call("list the brokers", ClusterCalls.brokers(SimpleCall.ANY)).stream()
                .filter(broker -> !broker.isFenced() && !inMaintenance.contains(broker.id()))
                .forEach(broker -> calls.put(broker, describe(broker)));
        calls.forEach((broker, call) -> {
            if (call.error() == ErrorCode.NONE) {
                brokers.add(new BrokerMoves(broker, new ArrayDeque<>(planner.apply(call.get())), new ArrayList<>()));
                call.get().cordonedReplicas().forEach((path, count) -> cordoned.add(broker.id(), path, count));
            } else {
                printer.accept("skipped the disks of broker " + broker.id() + ": " + call.error());
            }
        });
        brokers.removeIf(BrokerMoves::isDone);
    }

    private Pending<BrokerDisks> describe(ClusterCalls.Broker broker) {
        return session.start("describe the log directories of broker " + broker.id(),
                ClusterCalls.disks(new AdminCall.BrokerAt(broker.address())));
    }

    boolean hasMoves() {
        return !brokers.isEmpty();
    }

    /** The cordoned log directories that had replicas when the plan was made. */
    Table cordoned() {
        return cordoned;
    }

    /** Summarizes the plan, with one row for each pair of log directories. */
    Table summary() {
        Table table = new Table("BROKER", "FROM", "TO", "REPLICAS", "TO COPY");
        for (BrokerMoves moves : brokers) {
            moves.waiting.stream()
                    .collect(Collectors.groupingBy(move -> List.of(move.from(), move.to()), LinkedHashMap::new,
                            Collectors.summarizingLong(PlannedMove::sizeBytes)))
                    .forEach((paths, sizes) -> table.add(moves.broker.id(), paths.get(0), paths.get(1),
                            sizes.getCount(), Cell.ofBytes(sizes.getSum())));
        }
        return table;
    }

    /**
     * Runs the moves, and waits until they have finished.
     *
     * @throws CommandFailure if a move fails, stalls or no longer fits, and after Ctrl-C
     */
    void execute() {
        do {
            brokers.forEach(this::advance);
            brokers.removeIf(BrokerMoves::isDone);
            if (!hasMoves()) {
                return;
            }
        } while (session.sleep(POLL_MS));
        throw new CommandFailure(CommandFailure.Kind.INTERRUPTED,
                "the running log directory moves continue; run the command again to start the remaining moves");
    }

    private void advance(BrokerMoves moves) {
        BrokerDisks disks = describe(moves.broker).get();
        for (PlannedMove move : moves.running) {
            if (!disks.isMoving(move.partition()) && disks.isAtSource(move)) {
                throw CommandFailure.failed("cannot move " + subject(moves, move)
                        + ": the move was cancelled or has failed; see the broker's log");
            }
        }
        if (moves.running.removeIf(move -> !disks.isMoving(move.partition()))) {
            progressByBroker.remove(moves.broker.id());
        } else if (!moves.running.isEmpty()) {
            checkProgress(moves, disks.copiedBytes());
        }
        while (moves.running.size() < MAX_RUNNING_PER_BROKER && !moves.waiting.isEmpty()) {
            PlannedMove move = moves.waiting.remove();
            if (disks.isAtSource(move) && !disks.isMoving(move.partition())) {
                if (!disks.hasSpaceFor(move, moves.running)) {
                    throw CommandFailure.failed("cannot move " + subject(moves, move)
                            + ": the disk no longer has enough space; run the command again for a new plan");
                }
                session.change("move " + subject(moves, move), PlacementCalls
                        .moveToDirectory(new AdminCall.BrokerAt(moves.broker.address()), move.partition(), move.to()));
                printer.accept("moving " + subject(moves, move));
                moves.running.add(move);
            }
        }
    }

    private void checkProgress(BrokerMoves moves, long copiedBytes) {
        Progress last = progressByBroker.get(moves.broker.id());
        long stalledMs = last != null && last.copiedBytes == copiedBytes ? last.stalledMs + POLL_MS : 0;
        progressByBroker.put(moves.broker.id(), new Progress(copiedBytes, stalledMs));
        if (stalledMs > 0 && stalledMs % STALL_WARNING_MS == 0) {
            String message = "the move of " + subject(moves, moves.running.get(0))
                    + " is making no progress; the broker keeps trying, see the broker's log";
            if (stalledMs >= STALL_TIMEOUT_MS) {
                throw CommandFailure.failed(message);
            }
            printer.accept(message);
        }
    }

    private static String subject(BrokerMoves moves, PlannedMove move) {
        return move.partition() + " to " + move.to() + " on broker " + moves.broker.id();
    }
}
