package dev.seedlog.server.txn;

import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.request.RequestContext;
import dev.seedlog.txn.TransactionRecord;
import dev.seedlog.txn.TransactionStateMachine;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.EndTxnRequest;
import dev.seedlog.wire.message.EndTxnResponse;

/**
 * Handles EndTxn, versions 0 to 5: commits or aborts a transaction. Version 2 added PRODUCER_FENCED (KIP-588), and
 * version 4 added TRANSACTION_ABORTABLE. With version 5, the client gets a new producer epoch for the next transaction
 * (KIP-890).
 */
public final class EndTxnHandler {

    private static final short FIRST_VERSION_WITH_FENCED = 2;
    private static final short FIRST_VERSION_WITH_NEXT_EPOCH = 5;

    private final CoordinatorRuntime<TransactionRecord, TransactionStateMachine> coordinators;

    public EndTxnHandler(CoordinatorRuntime<TransactionRecord, TransactionStateMachine> coordinators) {
        this.coordinators = coordinators;
    }

    void handle(RequestContext context, EndTxnRequest request) {
        boolean raisesEpoch = context.version() >= FIRST_VERSION_WITH_NEXT_EPOCH;
        Reply<ProducerIdAndEpoch> reply = context.guard(new Reply<>() {
            @Override
            public void respond(ProducerIdAndEpoch next) {
                EndTxnResponse.Builder response = EndTxnResponse.builder();
                if (raisesEpoch) {
                    response.producerId(next.id()).producerEpoch(next.epoch());
                }
                context.respond(response.build());
            }

            @Override
            public void reject(Rejection rejection) {
                context.respond(EndTxnResponse.ofError(
                        TransactionErrors.known(rejection.error(), context.version() >= FIRST_VERSION_WITH_FENCED)));
            }
        });
        if (request.transactionalId().isEmpty()) {
            reply.reject(Rejection.of(ErrorCode.INVALID_REQUEST));
        } else {
            ProducerIdAndEpoch producer = new ProducerIdAndEpoch(request.producerId(), request.producerEpoch());
            coordinators.submit(request.transactionalId(), machine -> machine.end(request.transactionalId(), producer,
                    request.committed(), raisesEpoch).by(context.client().user()), reply);
        }
    }
}
