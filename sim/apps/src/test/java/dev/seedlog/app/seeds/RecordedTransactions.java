package dev.seedlog.app.seeds;

import dev.seedlog.client.produce.ProducerBatch;
import dev.seedlog.client.produce.ProducerSettings;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Values;
import dev.seedlog.sim.workload.plan.TransactionPlan;
import dev.seedlog.sim.workload.txn.TransactionRecorder;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.protocol.Errors;

/** A transactional KafkaProducer whose transactions are recorded. It aborts after an error, and stops if that fails. */
final class RecordedTransactions implements AutoCloseable {

    /** The steps of a transaction between its sends and its end. */
    @FunctionalInterface
    interface Body {

        /** Returns whether to commit. */
        boolean run() throws InterruptedException;
    }

    private final KafkaProducer<byte[], byte[]> producer;
    private final TransactionRecorder history;
    private long counter;
    private boolean isStopped;

    /** Creates the producer, and waits for its producer id. */
    RecordedTransactions(Workload workload, TransactionPlan plan, ProducerSettings sending) {
        Recorder recorder = workload.recorder();
        String id = plan.transaction().transactionalId();
        history = new TransactionRecorder(recorder, recorder.history().lane(), sending, plan.transaction(),
                recorder::topicId);
        producer = new ClientBuilder(workload, plan.client()).set("transactional.id", id)
                .set("transaction.timeout.ms", plan.transaction().timeoutMs()).producer(sending);
        try {
            producer.initTransactions();
            history.initialized();
        } catch (KafkaException e) {
            stop(e);
        }
    }

    KafkaProducer<byte[], byte[]> producer() {
        return producer;
    }

    TransactionRecorder history() {
        return history;
    }

    long nextValue() {
        return Values.of(history.producer(), counter++);
    }

    boolean isStopped() {
        return isStopped;
    }

    /** Runs one transaction, and returns whether it is certainly committed. */
    boolean run(List<ProducerBatch> batches, Body body) throws InterruptedException {
        List<ProducerBatch> singles = batches.stream().flatMap(batch -> KafkaTypes.split(batch).stream()).toList();
        history.begin(singles);
        try {
            producer.beginTransaction();
            if (tryCommit(singles, body)) {
                history.committed();
                return true;
            }
            producer.abortTransaction();
            history.aborted();
        } catch (KafkaException e) {
            stop(e);
        }
        return false;
    }

    private boolean tryCommit(List<ProducerBatch> singles, Body body) throws InterruptedException {
        try {
            singles.forEach(single -> producer.send(KafkaTypes.recordOf(single),
                    (acked, error) -> history.acked(single, acked.offset())));
            if (!body.run()) {
                return false;
            }
            history.committing();
            producer.commitTransaction();
            return true;
        } catch (KafkaException e) {
            // The abort throws a fatal error again.
            return false;
        }
    }

    private void stop(KafkaException fatal) {
        Errors error = errorOf(fatal);
        if (error == Errors.UNKNOWN_SERVER_ERROR) {
            throw fatal;
        }
        history.stopped(ErrorCode.forCode(error.code()));
        history.ended(true);
        isStopped = true;
    }

    private static Errors errorOf(KafkaException fatal) {
        Throwable cause = fatal;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        // If a TxnOffsetCommit response has this error, the producer keeps only the error's text.
        boolean isForgotten = cause.toString().endsWith(Errors.INVALID_PRODUCER_ID_MAPPING.message());
        return isForgotten ? Errors.INVALID_PRODUCER_ID_MAPPING : Errors.forException(cause);
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
