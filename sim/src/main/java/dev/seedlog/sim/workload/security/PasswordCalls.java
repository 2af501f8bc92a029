package dev.seedlog.sim.workload.security;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.client.AdminCall;
import dev.seedlog.client.SimpleCall;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterUserScramCredentialsRequest;
import dev.seedlog.wire.message.AlterUserScramCredentialsResponse;
import dev.seedlog.wire.message.DescribeUserScramCredentialsRequest;
import dev.seedlog.wire.message.DescribeUserScramCredentialsResponse;
import dev.seedlog.wire.message.DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult;
import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslAuthenticateResponse;
import dev.seedlog.wire.message.SaslHandshakeRequest;
import dev.seedlog.wire.message.SaslHandshakeResponse;
import dev.seedlog.wire.sasl.SaltedPassword;
import dev.seedlog.wire.sasl.ScramHash;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The requests about the SCRAM credential of a user, and those of its logins. The passwords are numbered from 1. Each
 * credential has another number of iterations, which brokers return, so it shows which password a broker has.
 */
final class PasswordCalls {

    /** The name of the user. */
    static final String USER = "scram-user";
    /** The number of a password that is never set. A broker returns it if it has no credential. */
    static final int NONE = 0;

    private static final ScramHash HASH = ScramHash.SHA_256;

    private PasswordCalls() {
    }

    /** The text of a password. */
    static String password(int number) {
        return "password-" + number;
    }

    static AdminCall<Void> set(int number) {
        byte[] salt = USER.getBytes(StandardCharsets.UTF_8);
        int iterations = ScramHash.MIN_ITERATIONS + number;
        byte[] salted = SaltedPassword.compute(HASH, password(number), salt, iterations);
        AlterUserScramCredentialsRequest request = AlterUserScramCredentialsRequest.builder().upsertions(List.of(
                AlterUserScramCredentialsRequest.ScramCredentialUpsertion.builder().name(USER).mechanism(HASH.id())
                        .iterations(iterations).salt(BufferSlice.of(salt)).saltedPassword(BufferSlice.of(salted))
                        .build()))
                .build();
        return new SimpleCall<>(Api.ALTER_USER_SCRAM_CREDENTIALS, SimpleCall.ANY, version -> request,
                (body, version) -> AdminCall.Response.failed(AlterUserScramCredentialsResponse.read(body, version)
                        .results().get(0).errorCode(), null));
    }

    /** Requests the number of the password that a broker has. */
    static AdminCall<Integer> current() {
        DescribeUserScramCredentialsRequest request = DescribeUserScramCredentialsRequest.builder().users(List.of(
                DescribeUserScramCredentialsRequest.UserName.builder().name(USER).build())).build();
        return new SimpleCall<>(Api.DESCRIBE_USER_SCRAM_CREDENTIALS, SimpleCall.ANY, version -> request,
                (body, version) -> {
                    DescribeUserScramCredentialsResponse response =
                            DescribeUserScramCredentialsResponse.read(body, version);
                    if (response.errorCode() != 0) {
                        return AdminCall.Response.failed(response.errorCode(), null);
                    }
                    DescribeUserScramCredentialsResult result = response.results().get(0);
                    return result.errorCode() == ErrorCode.RESOURCE_NOT_FOUND.code() ? AdminCall.Response.of(NONE)
                            : AdminCall.Response.of(result.credentialInfos().get(0).iterations()
                                    - ScramHash.MIN_ITERATIONS);
                });
    }

    /** Selects the mechanism of a login. */
    static AdminCall<Void> handshake() {
        return new SimpleCall<>(Api.SASL_HANDSHAKE, SimpleCall.ANY, version -> SaslHandshakeRequest.builder()
                .mechanism(HASH.toString()).build(),
                (body, version) -> AdminCall.Response.failed(SaslHandshakeResponse.read(body, version).errorCode(),
                        null));
    }

    /** Sends a message of a login. The result is the broker's message. */
    static AdminCall<byte[]> authenticate(byte[] message) {
        return new SimpleCall<>(Api.SASL_AUTHENTICATE, SimpleCall.ANY, version -> SaslAuthenticateRequest.builder()
                .authBytes(BufferSlice.of(message)).build(), (body, version) -> {
                    SaslAuthenticateResponse response = SaslAuthenticateResponse.read(body, version);
                    return response.errorCode() != 0 ? AdminCall.Response.failed(response.errorCode(), null)
                            : AdminCall.Response.of(response.authBytes().toByteArray());
                });
    }
}
