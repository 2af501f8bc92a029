package dev.seedlog.sim.workload.security;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.client.admin.UserCalls;
import dev.seedlog.env.RandomSource;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslAuthenticateResponse;
import dev.seedlog.wire.message.SaslHandshakeRequest;
import dev.seedlog.wire.message.SaslHandshakeResponse;
import dev.seedlog.wire.sasl.SaltedPassword;
import dev.seedlog.wire.sasl.SaslClient;
import dev.seedlog.wire.sasl.SaslCredentials;
import dev.seedlog.wire.sasl.ScramHash;
import dev.seedlog.wire.sasl.ScramPassword;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Builds the requests that manage a user's SCRAM credential and authenticate with it. Passwords are numbered from 1.
 * Each password's credential has a different iteration count, so the count that a broker returns reveals which password
 * the broker has.
 */
final class PasswordCalls {

    /** The name of the user. */
    static final String USER = "scram-user";
    /** The number of a password that is never set. A broker returns it if it has no credential. */
    static final int NONE = 0;

    private static final ScramHash HASH = ScramHash.SHA_256;

    private PasswordCalls() {
    }

    /**
     * A password that is salted in one iteration, because thousands would take a tenth of the simulator's time. Brokers
     * cannot notice that. Authentication still fails if a broker sends the wrong salt or number of iterations.
     */
    private static ScramPassword password(int number) {
        return (hash, salt, iterations) -> new SaltedPassword(hash, "password-" + number + "/" + iterations, salt, 1);
    }

    static SaslClient startAuthentication(int number, RandomSource nonces) {
        return SaslCredentials.startScram(HASH, USER, password(number), nonces);
    }

    static AdminCall<Void> set(int number) {
        int iterations = ScramHash.MIN_ITERATIONS + number;
        byte[] salt = USER.getBytes(StandardCharsets.UTF_8);
        return UserCalls.upsertSalted(new UserCalls.Credential(USER, HASH, iterations),
                password(number).startSalting(HASH, salt, iterations).result(), salt);
    }

    /** Requests the number of the password that a broker has. */
    static AdminCall<Integer> current() {
        return UserCalls.describe(List.of(USER)).map(credentials -> credentials.isEmpty() ? NONE
                : credentials.get(0).iterations() - ScramHash.MIN_ITERATIONS);
    }

    /** Selects the SASL mechanism. */
    static AdminCall<Void> handshake(SaslMechanism mechanism) {
        return new SimpleCall<>(Api.SASL_HANDSHAKE, SimpleCall.ANY, version -> SaslHandshakeRequest.builder()
                .mechanism(mechanism.mechanismName()).build(),
                (body, version) -> AdminCall.Response.failed(SaslHandshakeResponse.read(body, version).errorCode(),
                        null));
    }

    /** Sends a SASL authentication message. The result is the broker's reply. */
    static AdminCall<byte[]> authenticate(byte[] message) {
        return new SimpleCall<>(Api.SASL_AUTHENTICATE, SimpleCall.ANY, version -> SaslAuthenticateRequest.builder()
                .authBytes(BufferSlice.of(message)).build(), (body, version) -> {
                    SaslAuthenticateResponse response = SaslAuthenticateResponse.read(body, version);
                    return response.errorCode() != 0 ? AdminCall.Response.failed(response.errorCode(), null)
                            : AdminCall.Response.of(response.authBytes().toByteArray());
                });
    }
}
