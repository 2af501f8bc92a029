package dev.seedlog.sim.workload.stubborn;

import dev.seedlog.client.ClientChannel;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.CoordinatorLookup;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AddOffsetsToTxnRequest;
import dev.seedlog.wire.message.AddOffsetsToTxnResponse;
import dev.seedlog.wire.message.InitProducerIdRequest;
import dev.seedlog.wire.message.InitProducerIdResponse;
import org.jspecify.annotations.Nullable;

/**
 * A producer that starts a transaction and never commits or aborts it. After a pause, the producer starts another
 * transaction with a new epoch.
 */
final class StubbornProducer extends StubbornClient {

    private @Nullable InitProducerIdResponse producer;

    StubbornProducer(ShardEnv env, Workload workload, ClientSettings settings) {
        super(env, workload, settings, "producer", CoordinatorLookup.KeyType.TRANSACTION, StubbornProgram.NAME);
    }

    /** The transaction has a partition but no records, so it hides none from consumers. */
    @Override
    void sendNext(ClientChannel coordinator) {
        if (producer == null) {
            send(coordinator, Api.INIT_PRODUCER_ID, InitProducerIdRequest.builder()
                    .transactionalId(StubbornProgram.NAME).transactionTimeoutMs(TIMEOUT_MS).build(),
                    InitProducerIdResponse::read,
                    response -> producer = response.errorCode() == ErrorCode.NONE.code() ? response : null);
            return;
        }
        send(coordinator, Api.ADD_OFFSETS_TO_TXN, AddOffsetsToTxnRequest.builder()
                .transactionalId(StubbornProgram.NAME).producerId(producer.producerId())
                .producerEpoch(producer.producerEpoch()).groupId(StubbornClassicMember.GROUP_ID).build(),
                AddOffsetsToTxnResponse::read, response -> {
                    producer = null;
                    rest();
                });
    }
}
