package dev.seedlog.controller.node;

import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.SimpleControllerCall;
import dev.seedlog.controller.session.BrokerEpochs;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.EpochJumps;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AllocateProducerIdsRequest;
import dev.seedlog.wire.message.AllocateProducerIdsResponse;
import dev.seedlog.wire.metadata.ProducerIdsRecord;
import java.util.List;

/** Handles AllocateProducerIds, version 0: allocates a block of unique producer ids to a broker. */
public final class AllocateProducerIdsHandler {

    /** The request as nodes send it to the active controller. */
    public static final ControllerCall<AllocateProducerIdsRequest, AllocateProducerIdsResponse> CALL =
            new SimpleControllerCall<>(Api.ALLOCATE_PRODUCER_IDS, AllocateProducerIdsRequest::read,
                    AllocateProducerIdsResponse::read,
                    (call, request) -> decide(call.controller().image(), request, call.at().epochMillis()),
                    rejection -> AllocateProducerIdsResponse.ofError(rejection.error()),
                    AllocateProducerIdsResponse::errorCode);

    /** The size of a block. */
    static final int BLOCK_SIZE = 1_000;

    private AllocateProducerIdsHandler() {
    }

    static Decision<MetadataRecord, AllocateProducerIdsResponse> decide(MetadataImage image,
            AllocateProducerIdsRequest request, long nowMs) {
        BrokerEpochs.require(image.cluster(), request.brokerId(), request.brokerEpoch());
        long first = EpochJumps.nextProducerId(image, nowMs);
        if (first > Long.MAX_VALUE - BLOCK_SIZE) {
            throw new RejectedException(ErrorCode.UNKNOWN_SERVER_ERROR, "All producer ids are allocated.");
        }
        ProducerIdsRecord record = ProducerIdsRecord.builder().brokerId(request.brokerId())
                .brokerEpoch(request.brokerEpoch()).nextProducerId(first + BLOCK_SIZE).build();
        return Decision.atomic(List.of(MetadataRecord.of(record)),
                AllocateProducerIdsResponse.builder().producerIdStart(first).producerIdLen(BLOCK_SIZE).build());
    }
}
