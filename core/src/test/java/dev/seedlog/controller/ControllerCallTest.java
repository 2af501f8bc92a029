package dev.seedlog.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.controller.security.AlterUserScramCredentialsHandler;
import dev.seedlog.controller.security.CreateDelegationTokenHandler;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.AlterUserScramCredentialsRequest;
import dev.seedlog.wire.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import dev.seedlog.wire.message.CreateDelegationTokenResponse;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ControllerCallTest {

    /** The receive buffer may be reused while a request is waiting for the controller. */
    @Test
    void aWaitingRequestKeepsItsCredentials() {
        AlterUserScramCredentialsRequest sent = AlterUserScramCredentialsRequest.builder().upsertions(List.of(
                ScramCredentialUpsertion.builder().name("alice").mechanism((byte) 1).iterations(4_096)
                        .salt(BufferSlice.of(new byte[] {1, 2, 3})).saltedPassword(BufferSlice.of(new byte[] {4, 5}))
                        .build()))
                .build();
        byte[] received = sent.toBytes((short) 0);

        AlterUserScramCredentialsRequest waiting = AlterUserScramCredentialsHandler.CALL.requests()
                .read(new WireReader().wrap(BufferSlice.of(received)), (short) 0);
        Arrays.fill(received, (byte) 0);

        assertEquals(sent, waiting);
    }

    /** The receive buffer may be reused before the controller's response is forwarded to the client. */
    @Test
    void aDelegationTokenResponseKeepsItsHmacWhenTheBufferIsReused() {
        CreateDelegationTokenResponse sent = CreateDelegationTokenResponse.builder().tokenId("id")
                .hmac(BufferSlice.of(new byte[] {1, 2, 3})).build();
        byte[] received = sent.toBytes((short) 3);

        CreateDelegationTokenResponse waiting = CreateDelegationTokenHandler.CALL.responses()
                .read(new WireReader().wrap(BufferSlice.of(received)), (short) 3);
        Arrays.fill(received, (byte) 0);

        assertEquals(sent, waiting);
    }
}
