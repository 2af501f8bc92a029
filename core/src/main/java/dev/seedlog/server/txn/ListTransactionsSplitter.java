package dev.seedlog.server.txn;

import dev.seedlog.server.pipeline.Parts;
import dev.seedlog.server.pipeline.ShardOwnership;
import dev.seedlog.server.pipeline.Splitter;
import dev.seedlog.wire.message.ListTransactionsRequest;
import dev.seedlog.wire.message.ListTransactionsResponse;
import java.util.Collections;
import java.util.List;

/** Sends ListTransactions to every shard and merges the results. */
final class ListTransactionsSplitter implements Splitter<ListTransactionsRequest, ListTransactionsResponse> {

    @Override
    public Parts<ListTransactionsRequest> split(ListTransactionsRequest request, ShardOwnership shards) {
        return Parts.several(Collections.nCopies(shards.shards(), request), new int[0]);
    }

    @Override
    public ListTransactionsResponse join(ListTransactionsRequest request, Parts<ListTransactionsRequest> parts,
            List<ListTransactionsResponse> responses) {
        return TransactionAdminHandlers.listed(responses).toBuilder()
                .unknownStateFilters(responses.get(0).unknownStateFilters()).build();
    }
}
