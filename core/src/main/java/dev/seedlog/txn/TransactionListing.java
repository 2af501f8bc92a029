package dev.seedlog.txn;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.DescribeTransactionsResponse;
import dev.seedlog.wire.message.ListTransactionsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Describes and lists transactions for administrators (KIP-664). */
final class TransactionListing {

    private final Transactions transactions;

    TransactionListing(Transactions transactions) {
        this.transactions = transactions;
    }

    DescribeTransactionsResponse.TransactionState describe(String transactionalId) {
        Transaction transaction = transactions.find(transactionalId);
        if (transaction == null) {
            throw new RejectedException(ErrorCode.TRANSACTIONAL_ID_NOT_FOUND, null);
        }
        SortedMap<String, List<Integer>> byTopic = new TreeMap<>();
        for (TopicPartition partition : transaction.partitions()) {
            byTopic.computeIfAbsent(partition.topic(), topic -> new ArrayList<>()).add(partition.partition());
        }
        List<DescribeTransactionsResponse.TopicData> topics = new ArrayList<>(byTopic.size());
        byTopic.forEach((topic, partitions) -> topics.add(DescribeTransactionsResponse.TopicData.builder()
                .topic(topic).partitions(IntList.copyOf(partitions)).build()));
        return DescribeTransactionsResponse.TransactionState.builder().transactionalId(transactionalId)
                .transactionState(transaction.state().toString())
                .transactionTimeoutMs(transaction.value().transactionTimeoutMs())
                .transactionStartTimeMs(transaction.value().transactionStartTimestampMs())
                .producerId(transaction.producer().id()).producerEpoch(transaction.producer().epoch()).topics(topics)
                .build();
    }

    List<ListTransactionsResponse.TransactionState> list(TransactionFilter filter, long nowMs) {
        List<ListTransactionsResponse.TransactionState> listed = new ArrayList<>();
        for (Transaction transaction : transactions.all()) {
            if (filter.accepts(transaction, nowMs)) {
                listed.add(ListTransactionsResponse.TransactionState.builder()
                        .transactionalId(transaction.transactionalId()).producerId(transaction.producer().id())
                        .transactionState(transaction.state().toString()).build());
            }
        }
        return listed;
    }
}
