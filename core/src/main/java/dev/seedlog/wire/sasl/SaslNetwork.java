package dev.seedlog.wire.sasl;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.base.config.security.ClientSecurity;
import dev.seedlog.base.config.security.SaslClientConfig;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.ForwardingNetwork;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TlsNetwork;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A network decorator whose outgoing connections authenticate with SASL. {@link ConnectionHandler#onConnected()} is
 * called after authentication succeeds; messages sent earlier are queued until then.
 */
public final class SaslNetwork extends ForwardingNetwork {

    private static final Logger LOG = LoggerFactory.getLogger(SaslNetwork.class);

    private final ShardEnv env;
    private final Supplier<SaslCredentials> credentials;
    private final RepeatedEvents failures = new RepeatedEvents(LOG::warn);

    private SaslNetwork(ShardEnv env, Supplier<SaslCredentials> credentials) {
        super(env.network());
        this.env = env;
        this.credentials = credentials;
    }

    /** An environment with such a network. */
    public static ShardEnv of(ShardEnv env, SaslCredentials credentials) {
        return of(env, () -> credentials);
    }

    /**
     * The environment of a client, whose connections use TLS and authenticate as configured.
     *
     * @throws dev.seedlog.env.NetworkException if the keys or certificates cannot be loaded
     * @throws dev.seedlog.base.config.ConfigException if the Kerberos configuration is invalid
     */
    public static ShardEnv ofClient(ShardEnv plain, ClientSecurity security) {
        if (security.authentication() != null && security.authentication().plugin() != null) {
            plain.network().plugins().load(security.authentication().plugin());
        }
        if (security.tls() == null) {
            return of(plain, security.authentication());
        }
        String tlsName = "client";
        plain.network().useTls(tlsName, security.tls());
        return of(TlsNetwork.of(plain, tlsName), security.authentication());
    }

    /** An environment whose connections authenticate with the credentials that are current when they are opened. */
    public static ShardEnv of(ShardEnv env, Supplier<SaslCredentials> credentials) {
        return new SaslNetwork(env, credentials).in(env);
    }

    /** An environment whose connections use these credentials; {@code env} itself if {@code authentication} is null. */
    public static ShardEnv of(ShardEnv env, @Nullable SaslClientConfig authentication) {
        return authentication == null ? env : of(env, SaslCredentials.of(env, authentication));
    }

    @Override
    public Connection connect(HostPort to, ConnectionHandler handler) {
        return new SaslConnection(env, credentials.get(), to, handler,
                event -> failures.add(env.clock().nanoTime(), event, ""));
    }
}
