package dev.seedlog.server.txn;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.request.RequestContext;
import dev.seedlog.txn.TransactionRecord;
import dev.seedlog.txn.TransactionStateMachine;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AddOffsetsToTxnRequest;
import dev.seedlog.wire.message.AddOffsetsToTxnResponse;
import java.util.List;

/**
 * Handles AddOffsetsToTxn, versions 0 to 4: adds a group's {@code __consumer_offsets} partition to a transaction.
 * Version 2 added PRODUCER_FENCED (KIP-588), and version 4 added TRANSACTION_ABORTABLE (KIP-890).
 */
public final class AddOffsetsToTxnHandler {

    private static final short FIRST_VERSION_WITH_FENCED = 2;

    private final CoordinatorRuntime<TransactionRecord, TransactionStateMachine> coordinators;
    private final CoordinatorRuntime<?, ?> groups;

    /**
     * @param groups finds the partition of a group
     */
    public AddOffsetsToTxnHandler(CoordinatorRuntime<TransactionRecord, TransactionStateMachine> coordinators,
            CoordinatorRuntime<?, ?> groups) {
        this.coordinators = coordinators;
        this.groups = groups;
    }

    void handle(RequestContext context, AddOffsetsToTxnRequest request) {
        Reply<ErrorCode> reply = context.guard(new Reply<>() {
            @Override
            public void respond(ErrorCode error) {
                context.respond(AddOffsetsToTxnResponse.ofError(error));
            }

            @Override
            public void reject(Rejection rejection) {
                respond(TransactionErrors.known(rejection.error(), context.version() >= FIRST_VERSION_WITH_FENCED));
            }
        });
        int partition = groups.partitionFor(request.groupId());
        if (request.transactionalId().isEmpty()) {
            reply.respond(ErrorCode.INVALID_REQUEST);
        } else if (partition == CoordinatorRuntime.NO_PARTITION) {
            // The client searches the transaction coordinator again, which creates the topic.
            reply.respond(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        } else {
            List<TopicPartition> added = List.of(new TopicPartition(InternalTopics.CONSUMER_OFFSETS, partition));
            coordinators.submit(request.transactionalId(), machine -> machine.add(request.transactionalId(),
                    new ProducerIdAndEpoch(request.producerId(), request.producerEpoch()), added)
                    .by(context.client().user()), reply);
        }
    }
}
