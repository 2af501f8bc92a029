package dev.seedlog.server.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.forwarding.BrokerRequests;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.request.RequestReader;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ProduceRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Dead-letter batches do not overflow the send queue of the connection to a broker. */
class DeadLetterSenderTest {

    private final List<Reply<?>> sent = new ArrayList<>();
    private final List<Integer> failedSizes = new ArrayList<>();
    private final DeadLetterSender sender = new DeadLetterSender(new BrokerRequests() {
        @Override
        public <A extends WireMessage> void send(int brokerId, Api api, short maxVersion, WireMessage request,
                RequestReader<A> responses, long timeoutMs, Reply<A> reply) {
            sent.add(reply);
        }
    });

    @Test
    void smallBatchesArePipelinedAndALargeBatchIsSentAlone() {
        List.of(1, 2, 900_000, 3).forEach(this::send);
        sent.get(0).respond(null);
        assertEquals(2, sent.size());
        sent.get(1).respond(null);
        assertEquals(3, sent.size());
        sent.get(2).respond(null);
        assertEquals(4, sent.size());
    }

    @Test
    void aLostConnectionAlsoFailsTheQueuedBatches() {
        List.of(900_000, 1).forEach(this::send);
        sent.get(0).reject(Rejection.of(ErrorCode.NETWORK_EXCEPTION));
        assertEquals(List.of(900_000, 1), failedSizes);

        send(900_000);
        assertEquals(2, sent.size());
    }

    private void send(int sizeBytes) {
        sender.send(1, ProduceRequest.builder().build(), sizeBytes,
                Reply.of(response -> {}, rejection -> failedSizes.add(sizeBytes)));
    }
}
