package dev.seedlog.server.txn;

import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.coordinator.CoordinatorTools;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.forwarding.BrokerRequests;
import dev.seedlog.machine.Reply;
import dev.seedlog.machine.StateBudget;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.txn.ProducerIds;
import dev.seedlog.txn.Transaction;
import dev.seedlog.txn.TransactionConfig;
import dev.seedlog.txn.TransactionMachine;
import dev.seedlog.txn.TransactionRecord;
import dev.seedlog.txn.TransactionRecordCodec;

/** Coordinates the transactions of the partitions of {@code __transaction_state} that this shard leads. */
public final class TransactionCoordinator {

    private final CoordinatorRuntime<TransactionRecord, TransactionMachine> machines;
    private final MarkerDelivery markers;

    /**
     * Creates a coordinator without partitions.
     *
     * @param topic the internal topic
     * @param ids allocates producer ids
     * @param brokers sends requests to partition leaders
     * @param tools has the settings for writing and reading the partitions
     * @param budget limits the state of each partition
     */
    public TransactionCoordinator(String topic, ShardEnv env, MetadataView metadata, ProducerIds ids,
                                  BrokerRequests brokers, TransactionConfig config, CoordinatorTools tools,
                                  StateBudget budget) {
        markers = new MarkerDelivery(env, brokers, metadata, this::complete);
        machines = new CoordinatorRuntime<>(topic, metadata::image,
                () -> new TransactionMachine(config, ids, markers.newSender(), env.probes(), budget),
                new TransactionRecordCodec(), tools);
    }

    private void complete(Transaction transaction, Reply<Void> reply) {
        machines.submit(transaction.transactionalId(), machine -> machine.complete(transaction), reply);
    }

    /** Reports the coordinators, and the markers that are delayed. */
    public void report(MetricReport report) {
        machines.report(report, "transaction-coordinator-metrics");
        markers.report(report);
    }

    /** The machines of the partitions. */
    public CoordinatorRuntime<TransactionRecord, TransactionMachine> machines() {
        return machines;
    }
}
