package dev.seedlog.server.txn;

import dev.seedlog.server.pipeline.ShardOwnership;
import dev.seedlog.server.service.CoordinatorSplitter;
import dev.seedlog.wire.message.DescribeTransactionsRequest;
import dev.seedlog.wire.message.DescribeTransactionsResponse;
import dev.seedlog.wire.message.DescribeTransactionsResponse.TransactionState;
import java.util.List;

/**
 * Splits a DescribeTransactions request across the shards (event loop threads) that run the transactions' coordinators.
 */
final class DescribeTransactionsSplitter
        extends CoordinatorSplitter<DescribeTransactionsRequest, String, DescribeTransactionsResponse,
                TransactionState> {

    @Override
    protected List<String> items(DescribeTransactionsRequest request) {
        return request.transactionalIds();
    }

    @Override
    protected int owner(String transactionalId, ShardOwnership shards) {
        return shards.ofTransactionalId(transactionalId);
    }

    @Override
    protected DescribeTransactionsRequest withItems(DescribeTransactionsRequest request,
            List<String> transactionalIds) {
        return request.toBuilder().transactionalIds(transactionalIds).build();
    }

    @Override
    protected List<TransactionState> results(DescribeTransactionsResponse response) {
        return response.transactionStates();
    }

    @Override
    protected DescribeTransactionsResponse response(List<TransactionState> states) {
        return DescribeTransactionsResponse.builder().transactionStates(states).build();
    }
}
