package dev.seedlog.app.seeds;

import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.plan.TransactionPlan;
import dev.seedlog.sim.workload.txn.TransactionRecorder;
import dev.seedlog.sim.workload.txn.WriterGenerator;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A KafkaProducer that writes to several partitions in each transaction. A new one replaces a fenced one. */
final class RealWriter extends RealClient {

    private final TransactionPlan.Writer plan;
    private @Nullable TransactionRecorder history;

    RealWriter(Launcher launcher, Workload workload, TransactionPlan.Writer plan) {
        super(launcher, workload);
        this.plan = plan;
    }

    @Override
    void run(RandomSource random) throws InterruptedException {
        WriterGenerator generator = new WriterGenerator(workload, plan, random);
        Interval pause = new Interval(random, plan.meanPauseNanos());
        while (!workload.ending()) {
            try (var transactions = new RecordedTransactions(workload, plan, plan.sending())) {
                history = transactions.history();
                while (!transactions.isStopped() && !workload.ending()) {
                    write(transactions, generator);
                    pause.sleep();
                }
            }
            pause.sleep();
        }
    }

    private void write(RecordedTransactions transactions, WriterGenerator generator) throws InterruptedException {
        transactions.run(generator.batches(workload.topic(plan.topic()).partitions(), transactions::nextValue, 0),
                () -> {
                    TimeUnit.NANOSECONDS.sleep(generator.openNanos());
                    // An abort discards the records that were not sent yet.
                    if (generator.random().nextInt(2) == 0) {
                        transactions.producer().flush();
                    }
                    return !generator.isAborted();
                });
    }

    @Override
    public @Nullable String unfinished() {
        return history != null && history.isOpen() ? plan.id() + " waits for the end of a transaction" : null;
    }

    @Override
    public void died() {
        if (history != null) {
            history.ended(true);
        }
    }
}
