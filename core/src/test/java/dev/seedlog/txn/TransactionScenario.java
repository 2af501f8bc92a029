package dev.seedlog.txn;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.Faults;
import dev.seedlog.env.Probes;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.env.UnexpectedFailures;
import dev.seedlog.machine.Command;
import dev.seedlog.machine.EntrySizes;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.machine.MemoryLog;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RecordingReply;
import dev.seedlog.machine.StateMachineErrors;
import dev.seedlog.machine.StateMachineRunner;
import dev.seedlog.machine.TestBudgets;
import dev.seedlog.machine.TestScanBudget;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.message.InitProducerIdResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.agrona.ExpandableArrayBuffer;

/**
 * One coordinator, its clock and its log in memory. Appended records are committed immediately, unless a test delays
 * the commit; markers wait until a test writes them.
 */
final class TransactionScenario {

    static final String ID = "payments";
    static final int TIMEOUT_MS = 60_000;
    static final int MAX_TIMEOUT_MS = 900_000;
    static final long TIMEOUT_CHECK_MS = 10_000;
    static final long EXPIRATION_MS = 86_400_000;
    static final long EXPIRATION_CHECK_MS = 3_600_000;
    static final TopicPartition ORDERS = new TopicPartition("orders", 1);
    static final TopicPartition REFUNDS = new TopicPartition("refunds", 0);

    private static final TransactionRecordCodec CODEC = new TransactionRecordCodec();

    final FakeClock clock = new FakeClock();
    final MemoryLog<TransactionRecord> log = new MemoryLog<>();
    /** Transactions whose markers are to be written, with the epoch of the coordinator that decided them. */
    final List<Transaction> markers = new ArrayList<>();
    int markerEpoch;
    long nextId = 1_000;
    boolean hasIds = true;
    private final TimerQueue timers = new TimerQueue(clock);
    private final TransactionConfig config =
            new TransactionConfig(MAX_TIMEOUT_MS, TIMEOUT_CHECK_MS, EXPIRATION_MS, EXPIRATION_CHECK_MS);
    private TransactionStateMachine machine;
    private StateMachineRunner<TransactionRecord> host;
    private boolean commitsHeld;
    private int epoch;

    TransactionScenario() {
        clock.advanceMillis(1_000_000);
        begin();
    }

    <A> RecordingReply<A> submit(Function<TransactionStateMachine, Command<TransactionRecord, A>> command) {
        RecordingReply<A> reply = new RecordingReply<>();
        host.submit(command.apply(machine), clock.nanoTime() + 5_000_000_000L, reply);
        settle();
        return reply;
    }

    /** A new producer takes over the transactional id. */
    ProducerIdAndEpoch init() {
        return producer(submit(coordinator -> coordinator.init(ID, TIMEOUT_MS, null)));
    }

    RecordingReply<InitProducerIdResponse> initAgain(ProducerIdAndEpoch present) {
        return submit(coordinator -> coordinator.init(ID, TIMEOUT_MS, present));
    }

    /** The request of a new producer continues after it has waited for producer ids. */
    RecordingReply<InitProducerIdResponse> initAfterWaiting() {
        return submit(coordinator -> coordinator.initIfUnknown(ID, TIMEOUT_MS, null));
    }

    static ProducerIdAndEpoch producer(RecordingReply<InitProducerIdResponse> reply) {
        InitProducerIdResponse response = reply.response();
        if (response.errorCode() != 0) {
            throw new AssertionError("rejected: " + ErrorCode.forCode(response.errorCode()));
        }
        return new ProducerIdAndEpoch(response.producerId(), response.producerEpoch());
    }

    RecordingReply<ErrorCode> add(ProducerIdAndEpoch producer, TopicPartition... partitions) {
        return submit(coordinator -> coordinator.add(ID, producer, List.of(partitions)));
    }

    /** EndTxn of the second protocol. */
    RecordingReply<ProducerIdAndEpoch> end(ProducerIdAndEpoch producer, boolean committed) {
        return submit(coordinator -> coordinator.end(ID, producer, committed, true));
    }

    /** EndTxn of the first protocol. */
    RecordingReply<ProducerIdAndEpoch> endInPlace(ProducerIdAndEpoch producer, boolean committed) {
        return submit(coordinator -> coordinator.end(ID, producer, committed, false));
    }

    /** Writes all markers that were sent. */
    void writeMarkers() {
        List<Transaction> written = List.copyOf(markers);
        markers.clear();
        written.forEach(transaction -> submit(coordinator -> coordinator.complete(transaction)));
    }

    /** The state as an administrator sees it; "none" if the id is unknown. */
    String state() {
        var reply = submit(coordinator -> coordinator.describe(ID));
        return reply.isRejected() ? "none" : reply.response().transactionState();
    }

    void holdCommits() {
        commitsHeld = true;
    }

    void commit() {
        commitsHeld = false;
        settle();
    }

    private void settle() {
        if (!commitsHeld) {
            log.commitAll();
            host.highWatermarkMoved();
        }
    }

    void pass(long millis) {
        clock.advanceMillis(millis);
        do {
            clock.advanceMillis(1);
            settle();
        } while (timers.expire() > 0);
        settle();
    }

    /** Replaces the coordinator by a new one, which loads the committed records. */
    void failOver() {
        host.end();
        log.regain();
        begin();
    }

    private void begin() {
        machine =
                new TransactionStateMachine(config, () -> hasIds ? nextId++ : ProducerIdAndEpoch.NO_ID,
                        new MarkerSender() {
                            @Override
                            public void send(Transaction prepared, int coordinatorEpoch) {
                                markers.add(prepared);
                                markerEpoch = coordinatorEpoch;
                            }

                            @Override
                            public void cancelAll() {
                                markers.clear();
                            }
                        }, Probes.NONE, new EntrySizes(TestBudgets.unlimited(clock)), new TestScanBudget());
        host = new StateMachineRunner<>(machine, log, StateMachineErrors.COORDINATOR, clock, timers, Faults.NONE,
                UnexpectedFailures.forbidden(), 10_000);
        host.begin(++epoch);
        for (int i = 0; i < log.records().size(); i++) {
            host.replay(reread(log.records().get(i)), i);
        }
        host.loaded();
    }

    /** Encodes a record and decodes it again. */
    static TransactionRecord reread(TransactionRecord record) {
        ExpandableArrayBuffer keyBytes = new ExpandableArrayBuffer();
        ExpandableArrayBuffer valueBytes = new ExpandableArrayBuffer();
        WireWriter key = new WireWriter().wrap(keyBytes, 0);
        WireWriter value = new WireWriter().wrap(valueBytes, 0);
        CODEC.writeKey(record, key);
        boolean hasValue = CODEC.writeValue(record, value);
        return CODEC.read(new BufferSlice(keyBytes, 0, key.sizeBytes()),
                hasValue ? new BufferSlice(valueBytes, 0, value.sizeBytes()) : null);
    }
}
