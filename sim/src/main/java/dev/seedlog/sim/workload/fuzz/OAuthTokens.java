package dev.seedlog.sim.workload.fuzz;

import static dev.seedlog.simworld.plugin.SimulatedIdentityProvider.AUDIENCE;
import static dev.seedlog.simworld.plugin.SimulatedIdentityProvider.ISSUER;
import static dev.seedlog.simworld.plugin.SimulatedIdentityProvider.KEY_ID;
import static dev.seedlog.simworld.plugin.SimulatedIdentityProvider.NEVER_SECONDS;
import static dev.seedlog.simworld.plugin.SimulatedIdentityProvider.claims;
import static dev.seedlog.simworld.plugin.SimulatedIdentityProvider.sign;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.env.event.Subject;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.sim.workload.hostile.HostileConnection;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslAuthenticateResponse;
import dev.seedlog.wire.message.SaslHandshakeRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.jose4j.base64url.Base64Url;

/**
 * Authenticates with OAUTHBEARER (RFC 7628). A broker must reject every invalid token. It may disconnect a client with
 * a valid token, but must not send an authentication error, which is fatal for Kafka's clients.
 */
final class OAuthTokens {

    private static final String USER = FuzzProgram.NAME;
    private static final String CLAIMS = claims(USER, ISSUER, AUDIENCE, NEVER_SECONDS);
    private static final String VALID = sign(KEY_ID, CLAIMS);
    private static final List<InvalidToken> INVALID = List.of(
            new InvalidToken("has expired", sign(KEY_ID, claims(USER, ISSUER, AUDIENCE, 1))),
            new InvalidToken("has another issuer", sign(KEY_ID, claims(USER, "other", AUDIENCE, NEVER_SECONDS))),
            new InvalidToken("has another audience", sign(KEY_ID, claims(USER, ISSUER, "other", NEVER_SECONDS))),
            new InvalidToken("has no user", sign(KEY_ID, claims("", ISSUER, AUDIENCE, NEVER_SECONDS))),
            new InvalidToken("names an unknown key", sign("other", CLAIMS)),
            new InvalidToken("is unsigned", encode("{\"alg\":\"none\"}") + "." + encode(CLAIMS) + "."),
            new InvalidToken("was modified", VALID.replace(encode(CLAIMS), encode(CLAIMS.replace(USER, "node")))));

    private record InvalidToken(String defect, String text) {
    }

    private OAuthTokens() {
    }

    private static String encode(String json) {
        return Base64Url.encodeUtf8ByteRepresentation(json);
    }

    /** Opens a connection as the fuzzer's user. {@code then} is called only if authentication succeeds. */
    static void connect(FuzzClient client, HostPort broker, Consumer<HostileConnection> then) {
        HostileConnection connection = client.connectToSaslListener(broker);
        authenticate(connection, VALID, isAccepted -> {
            client.recorder().reachedIf(RunSituation.VALID_TOKEN_TRIED, true);
            if (isAccepted) {
                then.accept(connection);
            } else {
                client.recorder().broken("authentication-rejected", Scope.of(Subject.CREDENTIALS),
                        broker.host() + " rejected a valid OAuth token");
            }
        });
    }

    static void tryInvalidToken(FuzzClient client) {
        InvalidToken token = client.oneOf(INVALID);
        HostileConnection connection = client.connectToSaslListener(client.anyBroker());
        authenticate(connection, token.text(), isAccepted -> {
            client.recorder().reachedIf(RunSituation.INVALID_TOKEN_TRIED, true);
            if (isAccepted) {
                client.recorder().broken("invalid-accepted", Scope.of(Subject.CREDENTIALS),
                        "a broker accepted an OAuth token that " + token.defect());
            }
            connection.close();
        });
    }

    private static void authenticate(HostileConnection connection, String token, Consumer<Boolean> onDecision) {
        byte[] message = ("n,,\u0001auth=Bearer " + token + "\u0001\u0001").getBytes(StandardCharsets.UTF_8);
        connection.send(Api.SASL_HANDSHAKE, Api.SASL_HANDSHAKE.highestVersion(),
                SaslHandshakeRequest.builder().mechanism("OAUTHBEARER").build(), response -> {});
        connection.send(Api.SASL_AUTHENTICATE, Api.SASL_AUTHENTICATE.highestVersion(),
                SaslAuthenticateRequest.builder().authBytes(BufferSlice.of(message)).build(), response -> {
                    SaslAuthenticateResponse decision = (SaslAuthenticateResponse) response;
                    onDecision.accept(decision.errorCode() == 0 && decision.authBytes().lengthBytes() == 0);
                });
    }
}
