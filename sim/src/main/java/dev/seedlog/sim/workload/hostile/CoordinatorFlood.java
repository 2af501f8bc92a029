package dev.seedlog.sim.workload.hostile;

import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.InitProducerIdRequest;
import dev.seedlog.wire.message.InitProducerIdResponse;
/**
 * Creates large groups or transactional ids as a deliberately misbehaving user, until the coordinator rejects the
 * requests for exceeding its memory budget. The other clients must still be able to make progress.
 */
final class CoordinatorFlood implements HostileAction {
    private static final int REQUESTS = 30;
    private static final int MAX_METADATA_BYTES = 30_000;
    private static final int MAX_ID_LENGTH = 10_000;
    private static final int TIMEOUT_MS = 10_000;
    private static final short INIT_VERSION = 1;

    @Override
    public void start(HostileClient client) {
        boolean isOfGroups = client.random().nextInt(2) == 0;
        HostileConnection connection = client.connect();
        for (int i = 0; i < REQUESTS; i++) {
            String id = HostileUser.NAME + "-" + client.random().nextInt(Integer.MAX_VALUE);
            if (isOfGroups) {
                StateFlood.join(connection, id, client.random().nextInt(MAX_METADATA_BYTES),
                        error -> count(client, error));
            } else {
                connection.send(Api.INIT_PRODUCER_ID, INIT_VERSION, InitProducerIdRequest.builder()
                        .transactionalId(id + "x".repeat(client.random().nextInt(MAX_ID_LENGTH)))
                        .transactionTimeoutMs(TIMEOUT_MS).build(),
                        response -> count(client, ErrorCode.forCode(((InitProducerIdResponse) response).errorCode())));
            }
        }
    }

    private static void count(HostileClient client, ErrorCode error) {
        if (error == ErrorCode.POLICY_VIOLATION) {
            client.env().probes().hit("hostile.budget-filled");
        }
    }
}
