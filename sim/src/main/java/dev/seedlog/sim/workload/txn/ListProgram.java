package dev.seedlog.sim.workload.txn;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.fetch.Fetcher;
import dev.seedlog.client.produce.ProducerBatch;
import dev.seedlog.client.txn.TransactionListener;
import dev.seedlog.client.txn.TransactionalProducer;
import dev.seedlog.client.txn.TransactionalProducerState;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.env.Timer;
import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.Invocation;
import dev.seedlog.histories.Lane;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.OpValue;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.workload.client.ClientShard;
import dev.seedlog.sim.workload.client.KillableProgram;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.RecordBytes;
import dev.seedlog.sim.workload.history.Values;
import dev.seedlog.sim.workload.plan.TransactionPlan;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Appends to lists and reads them in transactions, as in Elle's list-append workload. Each partition is a list.
 *
 * <p>All list clients share a transactional id, so a transaction commits only if no other transaction has started in
 * the meantime. Committed transactions are therefore strictly serializable. A transaction appends to a list before
 * reading it, so that its own record shows where the list ends, even if a former leader responds.
 */
public final class ListProgram implements KillableProgram {

    private final Workload workload;
    private final TransactionPlan.ListClient plan;
    private @Nullable Shard shard;

    public ListProgram(Workload workload, TransactionPlan.ListClient plan) {
        this.workload = workload;
        this.plan = plan;
    }

    /** Whether no transaction is pending. */
    public boolean done() {
        return shard == null || shard.open == null;
    }

    @Override
    public void died() {
        if (shard != null && shard.open != null) {
            shard.recordFailedOrUnknown(true);
        }
    }

    @Override
    public ShardProgram createShard(ShardEnv env, NodeControl control) {
        shard = new Shard(workload, plan, env, control);
        return shard;
    }

    /** The client's event loop logic. Starts a new producer after the current producer is fenced. */
    private static final class Shard extends ClientShard implements TransactionListener {

        private static final long WAIT_FOR_TOPICS_NANOS = 300_000_000;
        private static final long POLL_NANOS = 10_000_000;
        private static final int PERMILLE = 1000;
        private static final int MAX_LISTS = 2;
        private static final int ABORT_PERCENT = 10;
        /** One list in this many gets only a probe record, which marks the end of the list but is not an element. */
        private static final int ONLY_READ_EVERY = 3;

        private final TransactionPlan.ListClient plan;
        private final RandomSource random;
        private final RandomSource reads;
        private final Timer nextTransactionTimer;
        private final Timer commitTimer;
        private final Lane transactionLane;
        private final Lane listLane;
        @LateInit
        private TransactionRecorder transactions;
        private @Nullable TransactionalProducer producer;
        @LateInit
        private Fetcher fetcher;
        @LateInit
        private ListReader reader;
        private List<ProducerBatch> batches = List.of();
        private @Nullable Invocation open;
        private long counter;
        private boolean fenced;

        private Shard(Workload workload, TransactionPlan.ListClient plan, ShardEnv env, NodeControl control) {
            super(workload, plan.client(), env, control);
            this.plan = plan;
            this.random = env.random().fork("lists");
            this.reads = env.random().fork("lists that are only read");
            this.nextTransactionTimer = env.timers().create("next transaction", this::startTransaction);
            this.commitTimer = env.timers().create("end of transaction", this::commitOrAbortOnceRead);
            this.transactionLane = workload.recorder().history().lane();
            this.listLane = workload.recorder().history().lane();
        }

        @Override
        protected void begin() {
            nextTransactionTimer.startIn(0);
        }

        @Override
        protected void end() {
            nextTransactionTimer.stop();
            commitTimer.stop();
            stopClients();
        }

        private void stopClients() {
            if (producer != null) {
                producer.stop();
                fetcher.stop();
                producer = null;
            }
        }

        private void startTransaction() {
            if (workload().ending()) {
                return;
            }
            if (fenced) {
                // The fenced producer needed the old connections until the end of its last event loop iteration.
                fenced = false;
                connect();
            }
            cluster().want(List.of(plan.topic()));
            if (!workload().topicsCreated() || !cluster().view().knows(plan.topic())) {
                nextTransactionTimer.startIn(WAIT_FOR_TOPICS_NANOS);
            } else if (producer == null) {
                startClients();
            } else if (producer.state() == TransactionalProducerState.READY) {
                write();
            }
        }

        private void startClients() {
            reader = new ListReader(recorder());
            fetcher = new Fetcher(env(), cluster(), plan.fetching(),
                    new RecordReader(workload().codecs(), RecordReader.DEFAULT_MAX_DECOMPRESSED_BYTES), reader);
            counter = 0;
            transactions = new TransactionRecorder(recorder(), transactionLane, plan.sending(),
                    plan.transaction(), topic -> cluster().view().topicId(topic));
            producer = new TransactionalProducer(env(), cluster(), plan.sending(), plan.transaction(),
                    new BatchBuilder(workload().codecs(), CompressionLevels.DEFAULT), transactions, this);
        }

        private void write() {
            int partitions = cluster().view().partitionCount(plan.topic());
            int first = random.nextInt(partitions);
            int count = 1 + random.nextInt(Math.min(MAX_LISTS, partitions));
            batches = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                boolean onlyReads = reads.nextInt(ONLY_READ_EVERY) == 0;
                List<BufferSlice> values = new ArrayList<>();
                int recordCount = onlyReads ? 1 : 1 + random.nextInt(2);
                for (int j = 0; j < recordCount; j++) {
                    values.add(RecordBytes.encode(Values.of(transactions.producer(), counter++),
                            onlyReads ? ListReader.PROBE_BYTES : RecordBytes.MIN_BYTES));
                }
                TopicPartition list = new TopicPartition(plan.topic(), (first + i) % partitions);
                if (!fetcher.assigned().contains(list)) {
                    fetcher.assignAt(list, 0);
                }
                batches.add(new ProducerBatch(list, Compression.NONE, env().clock().epochMillis(), values));
            }
            fetcher.advance();
            transactions.begin(batches);
            open = listLane.invoke(F.TXN, steps(false));
            requireProducer().begin();
            batches.forEach(requireProducer()::add);
            requireProducer().advance();
            commitTimer.startIn(POLL_NANOS);
        }

        /** Returns the Elle operations: each list's appends, followed by a read. */
        private OpValue steps(boolean hasRead) {
            List<Mop> steps = new ArrayList<>();
            for (ProducerBatch batch : batches) {
                long list = batch.partition().partition();
                List<Long> values = new ArrayList<>();
                if (hasRead) {
                    values.addAll(reader.read(batch.partition(), transactions.offset(batch)));
                }
                for (BufferSlice value : batch.values()) {
                    if (ListReader.isElement(value.lengthBytes())) {
                        values.add(RecordBytes.value(value));
                        steps.add(new Mop.Append(list, RecordBytes.value(value)));
                    }
                }
                steps.add(new Mop.ReadList(list, hasRead ? values : null));
            }
            return new OpValue.Mops(steps);
        }

        private void commitOrAbortOnceRead() {
            if (producer == null || producer.state() != TransactionalProducerState.IN_TRANSACTION) {
                return;
            }
            boolean hasRead = batches.stream().allMatch(batch -> transactions.offset(batch) >= 0
                    && reader.knows(batch.partition(), transactions.offset(batch)));
            // Beyond the fault budget, the list may have lost the offsets that the transaction is waiting to read.
            boolean mayWaitForever = workload().ending() && recorder().isBeyondBudget();
            if (!hasRead && !mayWaitForever) {
                commitTimer.startIn(POLL_NANOS);
            } else if (!hasRead || random.nextInt(100) < ABORT_PERCENT) {
                producer.abort();
            } else {
                transactions.committing();
                producer.commit();
            }
        }

        @Override
        public void onReady() {
            // Between 10% and 190% of the mean.
            long pausePermille = 100 + random.nextInt(1_800);
            nextTransactionTimer.startIn(plan.meanPauseNanos() / PERMILLE * pausePermille);
        }

        @Override
        public void onCommitted() {
            transactions.committed();
            requireNonNull(open).ok(steps(true));
            open = null;
        }

        @Override
        public void onAborted() {
            recordFailedOrUnknown(false);
        }

        @Override
        public void onAbortable(ErrorCode why) {
            transactions.abortable(why, workload().errors());
            requireProducer().abort();
        }

        @Override
        public void onStopped(ErrorCode why, boolean mayBeCommitted) {
            transactions.stopped(why);
            recordFailedOrUnknown(mayBeCommitted);
            stopClients();
            fenced = true;
            nextTransactionTimer.startIn(plan.meanPauseNanos() * (1 + random.nextInt(4)));
        }

        private void recordFailedOrUnknown(boolean mayBeCommitted) {
            boolean isUnknown = transactions.ended(mayBeCommitted);
            if (open != null && isUnknown) {
                open.info(Extras.NONE);
            } else if (open != null) {
                open.fail(Extras.NONE);
            }
            open = null;
        }

        /** The producer, once the clients have started. */
        private TransactionalProducer requireProducer() {
            return requireNonNull(producer);
        }
    }
}
