package dev.seedlog.server.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.request.Principal;
import dev.seedlog.request.RequestOrigin;
import dev.seedlog.wire.Api;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuthenticationStageTest {

    private final FakeClient client = new FakeClient();

    @Test
    void anUnauthenticatedClientMayOnlyAuthenticate() {
        RequestOrigin connection = client.origin(null);
        assertEquals(List.of(Api.SASL_HANDSHAKE, Api.API_VERSIONS, Api.SASL_AUTHENTICATE),
                Arrays.stream(Api.values()).filter(api -> AuthenticationStage.allows(connection, api)).toList());
    }

    @Test
    void allowsAllApisAfterAuthentication() {
        RequestOrigin connection = client.origin(Principal.ANONYMOUS);
        assertTrue(Arrays.stream(Api.values()).allMatch(api -> AuthenticationStage.allows(connection, api)));
    }
}
