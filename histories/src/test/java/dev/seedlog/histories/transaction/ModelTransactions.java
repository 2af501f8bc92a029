package dev.seedlog.histories.transaction;

import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.HistoryRecorder;
import dev.seedlog.histories.Invocation;
import dev.seedlog.histories.KeyProfile;
import dev.seedlog.histories.KeyProfile.Cleanup;
import dev.seedlog.histories.Lane;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.Polled;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Generates what clients of a correct transaction coordinator may observe: transactions that send and poll in any
 * order, producers that crash before or after they request the commit, and markers that arrive late in some partitions.
 */
final class ModelTransactions {

    /** A bug of the model. */
    enum Bug {
        /** No bug: the history is valid. */
        NONE,
        /** One partition of a committed transaction gets an abort marker. */
        TORN,
        /** Consumers get records of open transactions. */
        DIRTY
    }

    private static final int KEYS = 3;
    private static final int CLIENTS = 4;

    private final Random random;
    private final Bug bug;
    private final List<Op> ops = new ArrayList<>();
    private final HistoryRecorder recorder;
    private final List<List<Entry>> logs = new ArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    private final List<Transaction> undecided = new ArrayList<>();
    private final List<Transaction> decided = new ArrayList<>();
    private long nextValue = 1;
    /** The transactions of which the bug has shown too many or too few records. */
    private final Set<Transaction> wronged = new HashSet<>();

    /** A transaction as the coordinator knows it. */
    private static final class Transaction {
        private final Set<Integer> open = new HashSet<>();
        private final Set<Integer> aborted = new HashSet<>();
        private boolean commits;
        private boolean responded;
    }

    private record Entry(long value, Transaction transaction, boolean marker) {
    }

    /** A producer that is also a consumer. */
    private static final class Client {
        private final Lane lane;
        private final long[] positions = new long[KEYS];
        private long[] committed = new long[KEYS];
        private final List<Mop> done = new ArrayList<>();
        private final Set<Transaction> shownOpen = new HashSet<>();
        private List<Mop> plan = List.of();
        private Invocation invocation;
        private Transaction transaction;
        private long commitFrom;

        private Client(Lane lane) {
            this.lane = lane;
        }
    }

    ModelTransactions(long seed, Bug bug) {
        this.random = new Random(seed);
        this.bug = bug;
        this.recorder = new HistoryRecorder(ops::add, ops::size, 10);
    }

    /** Whether a committed transaction shows the bug. */
    boolean isWrong() {
        return wronged.stream().anyMatch(transaction -> transaction.responded);
    }

    List<Op> run(int steps) {
        for (int key = 0; key < KEYS; key++) {
            logs.add(new ArrayList<>());
            recorder.nemesis(F.KEY_PROFILE, new KeyProfile(key, "id-" + key, "t-" + key, 1, Cleanup.NONE, false, true,
                    true));
        }
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(new Client(recorder.lane()));
        }
        for (int i = 0; i < steps; i++) {
            if (random.nextInt(4) == 0) {
                coordinate();
            } else {
                step(clients.get(random.nextInt(CLIENTS)));
            }
        }
        for (Client client : clients) {
            while (client.invocation != null) {
                step(client);
                coordinate();
            }
        }
        while (!undecided.isEmpty() || !decided.isEmpty()) {
            coordinate();
        }
        readEverything();
        recorder.finish();
        return ops;
    }

    private void step(Client client) {
        if (client.invocation == null) {
            begin(client);
        } else if (client.commitFrom > 0) {
            respond(client);
        } else if (random.nextInt(20) == 0) {
            crash(client);
        } else if (client.done.size() < client.plan.size()) {
            Mop next = client.plan.get(client.done.size());
            client.done.add(next instanceof Mop.Send send ? append(client, send) : poll(client));
        } else if (random.nextInt(8) == 0) {
            abort(client);
        } else {
            client.commitFrom = recorder.size();
            client.transaction.commits = true;
            undecided.add(client.transaction);
        }
    }

    private void begin(Client client) {
        if (client.transaction != null && !client.transaction.open.isEmpty()) {
            return; // The coordinator returns CONCURRENT_TRANSACTIONS until all markers are written.
        }
        client.plan = new ArrayList<>();
        for (int i = random.nextInt(4); i >= 0; i--) {
            client.plan.add(random.nextInt(3) == 0 ? Mop.Poll.NO_RESPONSE
                    : new Mop.Send(random.nextInt(KEYS), nextValue++));
        }
        client.done.clear();
        client.shownOpen.clear();
        client.committed = client.positions.clone();
        client.commitFrom = 0;
        client.transaction = new Transaction();
        client.invocation = client.lane.invoke(F.TXN, new OpValue.Mops(client.plan));
    }

    private Mop append(Client client, Mop.Send send) {
        List<Entry> log = logs.get(send.key());
        log.add(new Entry(send.value(), client.transaction, false));
        client.transaction.open.add(send.key());
        return new Mop.Send(send.key(), send.value(), log.size() - 1);
    }

    private Mop poll(Client client) {
        List<Polled> response = new ArrayList<>();
        for (int key = 0; key < KEYS; key++) {
            if (random.nextBoolean()) {
                response.add(read(client, key, 1 + random.nextInt(6)));
            }
        }
        return new Mop.Poll(response);
    }

    private Polled read(Client client, int key, int count) {
        List<Entry> log = logs.get(key);
        List<Long> offsets = new ArrayList<>();
        while (client.positions[key] < log.size() && offsets.size() < count) {
            Entry entry = log.get((int) client.positions[key]);
            boolean open = entry.transaction.open.contains(key);
            if (open && (bug != Bug.DIRTY || entry.transaction == client.transaction)) {
                break;
            }
            if (open) {
                client.shownOpen.add(entry.transaction);
            }
            if (!entry.marker && (open || !entry.transaction.aborted.contains(key))) {
                offsets.add(client.positions[key]);
            }
            client.positions[key]++;
        }
        return new Polled(key, offsets.stream().mapToLong(Long::longValue).toArray(),
                offsets.stream().mapToLong(offset -> log.get(offset.intValue()).value).toArray());
    }

    /** The response arrives after the decision is durable, perhaps before the markers, or never. */
    private void respond(Client client) {
        if (random.nextInt(10) == 0) {
            client.invocation.info(Extras.NONE);
            forget(client);
        } else if (!undecided.contains(client.transaction)) {
            client.transaction.responded = true;
            client.shownOpen.stream().filter(transaction -> !transaction.commits).forEach(wronged::add);
            client.invocation.ok(new OpValue.Mops(client.done), Extras.of(Extras.COMMIT_FROM, client.commitFrom));
            client.invocation = null;
        }
    }

    private void crash(Client client) {
        client.invocation.info(Extras.NONE);
        undecided.add(client.transaction);
        forget(client);
    }

    private void abort(Client client) {
        client.transaction.responded = true;
        client.invocation.fail(Extras.of(Extras.ABORTED, true));
        undecided.add(client.transaction);
        forget(client);
    }

    /** The records of the last poll were not processed, so the consumer seeks back. */
    private static void forget(Client client) {
        System.arraycopy(client.committed, 0, client.positions, 0, KEYS);
        client.invocation = null;
    }

    /** Decides about a transaction, or writes one of its markers. */
    private void coordinate() {
        if (!undecided.isEmpty() && random.nextBoolean()) {
            Transaction transaction = undecided.remove(random.nextInt(undecided.size()));
            if (!transaction.commits) {
                transaction.aborted.addAll(transaction.open);
            } else if (bug == Bug.TORN && transaction.open.size() > 1) {
                transaction.aborted.add(transaction.open.iterator().next());
                wronged.add(transaction);
            }
            decided.add(transaction);
        } else if (!decided.isEmpty()) {
            Transaction transaction = decided.get(random.nextInt(decided.size()));
            if (transaction.open.isEmpty()) {
                decided.remove(transaction);
                return;
            }
            int key = transaction.open.stream().skip(random.nextInt(transaction.open.size())).findFirst().orElseThrow();
            transaction.open.remove(key);
            logs.get(key).add(new Entry(0, transaction, true));
        }
    }

    private void readEverything() {
        Client auditor = new Client(recorder.lane());
        for (int key = 0; key < KEYS; key++) {
            for (boolean more = true; more;) {
                long from = auditor.positions[key];
                more = from < logs.get(key).size();
                auditor.lane.invoke(F.POLL, OpValue.mops(Mop.Poll.NO_RESPONSE)).ok(
                        OpValue.mops(new Mop.Poll(List.of(read(auditor, key, 5)))), Extras.of(Extras.POSITIONS,
                                Map.of(key, List.of(from, auditor.positions[key]))).with(Extras.FINAL, true));
            }
        }
    }
}
