package dev.seedlog.simworld.plugin;

import dev.seedlog.base.config.SaslMechanism;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.RSAPrivateKeySpec;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.keys.BigEndianBigInteger;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;

/**
 * The OAuth identity provider in a simulation. It issues real JSON Web Tokens, signed with a fixed RSA key that is
 * public knowledge. RS256 signatures are deterministic, so tokens do not affect reproducibility.
 */
public final class SimulatedIdentityProvider {

    public static final String ISSUER = "https://identity-provider";
    public static final String AUDIENCE = "seedlog";
    public static final String KEYS_URL = ISSUER + "/keys";
    /** Issues a token for the user {@code node}. */
    public static final String TOKEN_URL = ISSUER + "/token";
    public static final String KEY_ID = "first";
    /** An expiration time that no clock fault reaches: 2100-01-01. */
    public static final long NEVER_SECONDS = 4_102_444_800L;

    /** The two 1,024-bit primes of the key. */
    private static final BigInteger P = BigInteger.valueOf(3).shiftLeft(1_022).add(BigInteger.valueOf(1037));
    private static final BigInteger Q = BigInteger.valueOf(7).shiftLeft(1_021).add(BigInteger.valueOf(309));
    private static final BigInteger EXPONENT = BigInteger.valueOf(65_537);
    private static final String NODE_TOKEN = sign(KEY_ID, claims("node", ISSUER, AUDIENCE, NEVER_SECONDS));

    private SimulatedIdentityProvider() {
    }

    /** The node settings with which a listener, named in lower case, trusts this provider. */
    public static Map<String, String> listenerSettings(String listener) {
        Map<String, String> settings = new TreeMap<>();
        settings.put("sasl.oauthbearer.jwks.endpoint.url", KEYS_URL);
        settings.put("sasl.oauthbearer.jwks.endpoint.refresh.ms", "15000");
        settings.put("sasl.oauthbearer.expected.issuer", ISSUER);
        settings.put("sasl.oauthbearer.expected.audience", AUDIENCE);
        settings.put("listener.name." + listener + ".oauthbearer.sasl.jaas.config",
                SaslMechanism.OAUTHBEARER.loginModule() + " required clientId=node clientSecret=secret;");
        return settings;
    }

    /** The document at a URL, or null if there is none. */
    public static @Nullable String document(String url) {
        return switch (url) {
            case KEYS_URL -> json("{'keys':[{'kty':'RSA','kid':'%s','n':'%s','e':'%s'}]}", KEY_ID,
                    BigEndianBigInteger.toBase64Url(P.multiply(Q)), BigEndianBigInteger.toBase64Url(EXPONENT));
            case TOKEN_URL -> json("{'access_token':'%s'}", NODE_TOKEN);
            default -> null;
        };
    }

    /** The claims of a token, as JSON. The expiration time is in seconds since the Unix epoch. */
    public static String claims(String user, String issuer, String audience, long expirationSeconds) {
        return json("{'sub':'%s','iss':'%s','aud':'%s','iat':0,'exp':%d}", user, issuer, audience, expirationSeconds);
    }

    /** The values must not need escaping. */
    private static String json(String template, Object... values) {
        return String.format(Locale.ROOT, template, values).replace('\'', '"');
    }

    /** Creates a token. Signing takes milliseconds, so callers should keep the result. */
    public static String sign(String keyId, String claims) {
        BigInteger totient = P.subtract(BigInteger.ONE).multiply(Q.subtract(BigInteger.ONE));
        JsonWebSignature token = new JsonWebSignature();
        token.setPayload(claims);
        token.setKeyIdHeaderValue(keyId);
        token.setAlgorithmHeaderValue(AlgorithmIdentifiers.RSA_USING_SHA256);
        try {
            token.setKey(KeyFactory.getInstance("RSA")
                    .generatePrivate(new RSAPrivateKeySpec(P.multiply(Q), EXPONENT.modInverse(totient))));
            return token.getCompactSerialization();
        } catch (JoseException | GeneralSecurityException e) {
            throw new IllegalStateException("every JDK supports RS256", e);
        }
    }
}
