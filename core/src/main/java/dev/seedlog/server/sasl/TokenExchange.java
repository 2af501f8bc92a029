package dev.seedlog.server.sasl;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.plugin.VerifiedToken;
import dev.seedlog.wire.sasl.SaslException;
import dev.seedlog.wire.sasl.ScramMessage;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * OAUTHBEARER authentication, in which the client sends a bearer token in one message (RFC 7628). If the token is
 * invalid, the server returns an error, the client acknowledges it with an empty message, and authentication then
 * fails.
 */
final class TokenExchange implements BuiltInExchange {

    private static final String SEPARATOR = "\u0001";
    private static final String TOKEN = "auth=";
    private static final String SCHEME = "bearer ";

    private final TokenVerifier verifier;
    private @Nullable VerifiedToken token;
    private @Nullable SaslException failure;

    TokenExchange(TokenVerifier verifier) {
        this.verifier = verifier;
    }

    @Override
    public byte[] respondTo(byte[] message) throws SaslException {
        if (failure != null) {
            throw failure;
        }
        String text = ScramMessage.text(message);
        int headerEnd = text.indexOf(SEPARATOR);
        if (headerEnd < 0 || !text.startsWith("n,") || !text.endsWith(SEPARATOR + SEPARATOR)) {
            throw new SaslException("the message with the token is malformed");
        }
        try {
            String id = text.substring("n,".length(), headerEnd);
            token = verifier.verify(tokenIn(text));
            if (!id.equals(",") && !id.equals("a=" + token.user() + ",")) {
                token = null;
                throw new SaslException("the client requested an authorization id that is not its user name");
            }
            return new byte[0];
        } catch (SaslException e) {
            failure = e;
            return "{\"status\":\"invalid_token\"}".getBytes(StandardCharsets.UTF_8);
        }
    }

    private static String tokenIn(String text) throws SaslException {
        for (String pair : text.split(SEPARATOR)) {
            if (pair.startsWith(TOKEN)) {
                String value = pair.substring(TOKEN.length());
                if (value.toLowerCase(Locale.ROOT).startsWith(SCHEME)) {
                    return value.substring(SCHEME.length()).strip();
                }
            }
        }
        throw new SaslException("the message has no token");
    }

    @Override
    public @Nullable String user() {
        return token == null ? null : token.user();
    }

    @Override
    public @Nullable VerifiedToken verifiedToken() {
        return token;
    }

    @Override
    public long expiresAtMillis() {
        return requireNonNull(token).expiresAtMillis();
    }

    @Override
    public @Nullable String pendingFailure() {
        return failure == null ? null : failure.getMessage();
    }
}
