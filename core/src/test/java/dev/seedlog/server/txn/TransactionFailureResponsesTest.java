package dev.seedlog.server.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.server.service.FailureResponses;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.InitProducerIdRequest;
import dev.seedlog.wire.message.WriteTxnMarkersRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransactionFailureResponsesTest {

    @Test
    void everyVersionWithAnErrorFieldReturnsTheError() {
        FailureResponses all = new FailureResponses();
        all.add(Api.INIT_PRODUCER_ID, InitProducerIdHandler::failed, InitProducerIdRequest.builder().build());
        all.add(Api.WRITE_TXN_MARKERS, WriteTxnMarkersHandler::failed, WriteTxnMarkersRequest.builder().markers(List.of(
                WriteTxnMarkersRequest.WritableTxnMarker.builder().topics(List.of(
                        WriteTxnMarkersRequest.WritableTxnMarkerTopic.builder().name("t")
                                .partitionIndexes(IntList.of(0)).build()))
                        .build()))
                .build());

        assertEquals(List.of(), all.check());
    }
}
