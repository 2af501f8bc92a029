package dev.seedlog.cli.client;

import dev.seedlog.base.Nanos;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.ClusterClient;
import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.env.NetworkException;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.sasl.SaslNetwork;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Holds the Kafka protocol clients for a {@code ClientSession}. Only the session's event loop may use them. */
public final class SessionProgram implements ShardProgram {

    private static final long MIN_BACKOFF_NANOS = Nanos.ofMillis(20);
    private static final long MAX_BACKOFF_NANOS = Nanos.ofSeconds(1);

    private final ShardEnv env;
    private final NodeControl control;
    private final ConnectionFailures failures;
    private final ClusterClient cluster;
    private final AdminClient admin;
    private @Nullable Codecs codecs;

    /**
     * Connects to the bootstrap servers.
     *
     * @throws NetworkException if the keys or certificates cannot be loaded
     */
    SessionProgram(ShardEnv plain, NodeControl control, ConnectionSettings settings, Consumer<CommandFailure> fatal) {
        this.env = SaslNetwork.ofClient(plain, settings.security());
        this.control = control;
        this.failures = new ConnectionFailures(settings, fatal);
        long timeoutNanos = settings.timeout().toNanos();
        // A request to a broker that hangs leaves time for a retry with another one.
        this.cluster = new ClusterClient(env, settings.bootstrap(), new ClientSettings(settings.clientId(),
                timeoutNanos / 2, MIN_BACKOFF_NANOS, MAX_BACKOFF_NANOS, Map.of()), failures);
        this.admin = new AdminClient(env, cluster, timeoutNanos);
    }

    /** The environment, whose connections use TLS and authenticate as configured. */
    public ShardEnv env() {
        return env;
    }

    public ClusterClient cluster() {
        return cluster;
    }

    /** The codecs for record batches. */
    public Codecs codecs() {
        if (codecs == null) {
            codecs = new Codecs(CodecInstances.fastest());
        }
        return codecs;
    }

    /** Frees the native memory of the codecs, after the event loop has ended. */
    void releaseCodecs() {
        if (codecs != null) {
            codecs.close();
        }
    }

    public AdminClient admin() {
        return admin;
    }

    ConnectionFailures failures() {
        return failures;
    }

    /**
     * The failure of a request as a sentence.
     *
     * @param action the request as a verb with its object, such as "create topic 'orders'"
     * @param message the broker's error message
     */
    public CommandFailure failure(String action, ErrorCode error, @Nullable String message) {
        if (message == null && (error == ErrorCode.REQUEST_TIMED_OUT || error == ErrorCode.NETWORK_EXCEPTION
                || error == ErrorCode.BROKER_NOT_AVAILABLE)) {
            String connections = failures.describe();
            return new CommandFailure(CommandFailure.Kind.UNAVAILABLE, "cannot " + action + ": "
                    + (connections.isEmpty() ? "the request timed out" : connections));
        }
        String reason = message == null || message.isBlank() ? error.message() : message.strip();
        return CommandFailure.failed("cannot " + action + ": " + reason.replaceFirst("\\.$", "") + " (" + error + ")");
    }

    @Override
    public void start() {
        // The clients started connecting when they were created.
    }

    @Override
    public void onMail(int fromShard, ShardMessage message) {
        // There is only one shard.
    }

    @Override
    public void endTurn() {
        cluster.endTurn();
    }

    @Override
    public void stop() {
        admin.stop();
        cluster.stop();
        control.stopped();
    }
}
