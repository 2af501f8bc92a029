package dev.seedlog.server.sasl;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.security.TokenConfig;
import dev.seedlog.env.Clock;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.plugin.VerifiedToken;
import dev.seedlog.wire.sasl.SaslException;
import java.util.List;
import java.util.stream.Stream;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.ErrorCodeValidator;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;

/** Verifies the signature, issuer, audience and validity period of JSON Web Tokens (RFC 7519). */
final class TokenVerifier {

    /** Signatures with public keys. Others, and none at all, are rejected. */
    private static final AlgorithmConstraints ALGORITHMS = new AlgorithmConstraints(
            AlgorithmConstraints.ConstraintType.PERMIT,
            AlgorithmIdentifiers.RSA_USING_SHA256, AlgorithmIdentifiers.RSA_USING_SHA384,
            AlgorithmIdentifiers.RSA_USING_SHA512, AlgorithmIdentifiers.RSA_PSS_USING_SHA256,
            AlgorithmIdentifiers.RSA_PSS_USING_SHA384, AlgorithmIdentifiers.RSA_PSS_USING_SHA512,
            AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256,
            AlgorithmIdentifiers.ECDSA_USING_P384_CURVE_AND_SHA384,
            AlgorithmIdentifiers.ECDSA_USING_P521_CURVE_AND_SHA512);

    /** The library needs seconds for some longer ones, such as a number of 400,000 digits. */
    private static final int LONGEST_TOKEN = 16 * 1024;

    private final TokenConfig config;
    private final TokenKeys keys;
    private final Clock clock;

    TokenVerifier(ShardEnv env, TokenConfig config) {
        this.config = config;
        this.keys = new TokenKeys(env, config);
        this.clock = env.clock();
    }

    /** Whether tokens can be verified yet. */
    boolean isReady() {
        return keys.areKnown();
    }

    /** Stops refreshing the keys. Authentications already in progress continue to use the cached keys. */
    void close() {
        keys.close();
    }

    /**
     * Verifies a token.
     *
     * @throws SaslException if it is not valid now
     */
    VerifiedToken verify(String text) throws SaslException {
        if (text.length() > LONGEST_TOKEN) {
            throw new SaslException("the token has " + text.length() + " characters, more than " + LONGEST_TOKEN);
        }
        // The times in a token may be off by sasl.oauthbearer.clock.skew.seconds.
        JwtConsumerBuilder consumer = new JwtConsumerBuilder()
                .setJwsAlgorithmConstraints(ALGORITHMS)
                .setVerificationKeyResolver(keys)
                .setEvaluationTime(NumericDate.fromMilliseconds(clock.epochMillis()))
                .setAllowedClockSkewInSeconds(config.clockSkewSeconds())
                .setRequireExpirationTime()
                .setRequireIssuedAt();
        List<String> audience = config.audience();
        if (audience == null) {
            // Without sasl.oauthbearer.allow.unverified.audience, the library rejects each token with an audience.
            consumer.setSkipDefaultAudienceValidation();
        } else if (!audience.isEmpty()) {
            consumer.setExpectedAudience(audience.toArray(new String[0]));
        }
        // A token must match sasl.oauthbearer.expected.issuer and sasl.oauthbearer.expected.audience, if they are set.
        if (config.issuer() != null) {
            consumer.setExpectedIssuer(config.issuer());
        }
        try {
            JwtClaims claims = consumer.build().processToClaims(text);
            // sasl.oauthbearer.sub.claim.name names the claim with the user.
            String user = claims.getClaimValue(config.claimNames().user(), String.class);
            if (user == null || user.isBlank()) {
                throw new SaslException("the token has no claim " + config.claimNames().user());
            }
            return new VerifiedToken(text, user, scopes(claims), toMillis(claims.getIssuedAt()),
                    toMillis(claims.getExpirationTime()));
        } catch (InvalidJwtException | MalformedClaimException e) {
            throw new SaslException("the token is invalid: " + reason(e));
        }
    }

    /** As in Kafka, sasl.oauthbearer.scope.claim.name names a list of scopes, or a string that is a single scope. */
    private List<String> scopes(JwtClaims claims) {
        Object claim = claims.getClaimValue(config.claimNames().scope());
        Stream<?> scopes = claim instanceof List<?> list ? list.stream() : Stream.ofNullable(claim);
        return scopes.filter(String.class::isInstance).map(scope -> scope.toString().trim()).toList();
    }

    private static long toMillis(NumericDate time) {
        return Nanos.toMillis(Nanos.ofSeconds(time.getValue()));
    }

    /**
     * The reason without the token, which is a secret. The library quotes the entire token unless its signature is
     * valid.
     */
    private static String reason(Exception e) {
        if (!(e instanceof InvalidJwtException invalid) || invalid.getErrorDetails().isEmpty()) {
            return "a claim has the wrong type";
        }
        ErrorCodeValidator.Error first = invalid.getErrorDetails().get(0);
        return switch (first.getErrorCode()) {
            case ErrorCodes.EXPIRED, ErrorCodes.EXPIRATION_MISSING, ErrorCodes.NOT_YET_VALID,
                    ErrorCodes.ISSUED_AT_MISSING, ErrorCodes.AUDIENCE_MISSING, ErrorCodes.AUDIENCE_INVALID,
                    ErrorCodes.ISSUER_MISSING, ErrorCodes.ISSUER_INVALID -> first.getErrorMessage();
            default -> "it is malformed, or none of the known keys has signed it";
        };
    }
}
