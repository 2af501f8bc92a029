package dev.seedlog.wire.sasl;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.base.config.security.TokenEndpoint;
import dev.seedlog.env.DocumentHandler;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import org.jose4j.json.JsonUtil;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches and refreshes the OAUTHBEARER token that this node uses to authenticate to other nodes. The token is
 * refreshed after 80% of its lifetime. The old token stays in use until a refresh succeeds.
 */
final class NodeToken implements DocumentHandler {

    private static final Logger LOG = LoggerFactory.getLogger(NodeToken.class);
    private static final long SHORTEST_REFRESH_NANOS = Nanos.ofSeconds(10);

    private final ShardEnv env;
    private final TokenEndpoint endpoint;
    private final Timer refresh;
    private final RepeatedEvents failures = new RepeatedEvents(LOG::error);
    private @Nullable String current;
    private long retryMs;
    private boolean closed;

    /** Starts to read the token. */
    NodeToken(ShardEnv env, TokenEndpoint endpoint) {
        this.env = env;
        this.endpoint = endpoint;
        this.retryMs = endpoint.retryBackoffMs();
        this.refresh = env.timers().create("token of this node", this::read);
        read();
    }

    /** The token; null before the first one was read. */
    @Nullable String current() {
        return current;
    }

    /** Stops reading the token. */
    void close() {
        closed = true;
    }

    private void read() {
        if (closed) {
            return;
        }
        if (endpoint.isFile()) {
            env.network().read(endpoint.address(), this);
            return;
        }
        // The node authenticates to sasl.oauthbearer.token.endpoint.url with
        // sasl.oauthbearer.client.credentials.client.id and sasl.oauthbearer.client.credentials.client.secret, and asks
        // for sasl.oauthbearer.scope.
        String credentials = endpoint.clientId() + ":" + endpoint.clientSecret();
        env.network().post(endpoint.address(),
                "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8)),
                "grant_type=client_credentials" + (endpoint.scope() == null ? ""
                        : "&scope=" + URLEncoder.encode(endpoint.scope(), StandardCharsets.UTF_8)),
                this);
    }

    @Override
    public void onDocument(byte[] content) {
        String text = new String(content, StandardCharsets.UTF_8).strip();
        try {
            String token = endpoint.isFile() ? text : granted(text);
            // The other nodes verify it. This one only needs to know when it expires.
            NumericDate expires = new JwtConsumerBuilder().setSkipAllValidators().setDisableRequireSignature()
                    .setSkipSignatureVerification().build().processToClaims(token).getExpirationTime();
            if (expires == null) {
                onFailure(endpoint.address() + ": the token does not expire");
                return;
            }
            current = token;
            retryMs = endpoint.retryBackoffMs();
            long leftNanos = Nanos.ofMillis(Math.max(0,
                    Nanos.toMillis(Nanos.ofSeconds(expires.getValue())) - env.clock().epochMillis()));
            refresh.startIn(Math.max(SHORTEST_REFRESH_NANOS, leftNanos / 5 * 4));
        } catch (InvalidJwtException | MalformedClaimException | JoseException e) {
            // The exceptions quote the token, which is a secret.
            onFailure(endpoint.address() + ": the content is not a token");
        }
    }

    private static String granted(String response) throws JoseException {
        Map<String, Object> fields = JsonUtil.parseJson(response);
        return String.valueOf(fields.get("access_token"));
    }

    @Override
    public void onFailure(String reason) {
        failures.add(env.clock().nanoTime(), "Failed to read this node's token; " + (current == null
                ? "the node cannot authenticate to other nodes"
                : "the previous token remains in use"), ": " + reason);
        refresh.startIn(Nanos.ofMillis(retryMs));
        // The pause doubles from sasl.login.retry.backoff.ms to sasl.login.retry.backoff.max.ms.
        retryMs = Math.min(2 * retryMs, endpoint.retryBackoffMaxMs());
    }
}
