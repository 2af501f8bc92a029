package dev.seedlog.server.txn;

import dev.seedlog.server.pipeline.Parts;
import dev.seedlog.server.pipeline.ShardOwnership;
import dev.seedlog.server.service.CoordinatorSplitter;
import dev.seedlog.wire.message.AddPartitionsToTxnRequest;
import dev.seedlog.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction;
import dev.seedlog.wire.message.AddPartitionsToTxnResponse;
import dev.seedlog.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnResult;
import java.util.List;

/**
 * Splits an AddPartitionsToTxn request across the shards (event loop threads) that run the transactions' coordinators.
 * Requests before version 4 have a single transaction.
 */
final class AddPartitionsToTxnSplitter
        extends CoordinatorSplitter<AddPartitionsToTxnRequest, AddPartitionsToTxnTransaction,
                AddPartitionsToTxnResponse, AddPartitionsToTxnResult> {

    @Override
    public Parts<AddPartitionsToTxnRequest> split(AddPartitionsToTxnRequest request, ShardOwnership shards) {
        return request.transactions().isEmpty()
                ? Parts.whole(request, shards.ofTransactionalId(request.v3AndBelowTransactionalId()))
                : super.split(request, shards);
    }

    @Override
    protected List<AddPartitionsToTxnTransaction> items(AddPartitionsToTxnRequest request) {
        return request.transactions();
    }

    @Override
    protected int owner(AddPartitionsToTxnTransaction transaction, ShardOwnership shards) {
        return shards.ofTransactionalId(transaction.transactionalId());
    }

    @Override
    protected AddPartitionsToTxnRequest withItems(AddPartitionsToTxnRequest request,
            List<AddPartitionsToTxnTransaction> transactions) {
        return request.toBuilder().transactions(transactions).build();
    }

    @Override
    protected List<AddPartitionsToTxnResult> results(AddPartitionsToTxnResponse response) {
        return response.resultsByTransaction();
    }

    @Override
    protected AddPartitionsToTxnResponse response(List<AddPartitionsToTxnResult> results) {
        return AddPartitionsToTxnResponse.builder().resultsByTransaction(results).build();
    }
}
