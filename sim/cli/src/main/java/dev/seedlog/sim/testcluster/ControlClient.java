package dev.seedlog.sim.testcluster;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.Nanos;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.ClusterClient;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.real.RealNode;
import dev.seedlog.sim.cluster.ClientProgram;
import dev.seedlog.sim.driver.AdminResult;
import dev.seedlog.sim.driver.PendingAdminCall;
import dev.seedlog.sim.driver.RealCluster;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireEncodingException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The test cluster's own Kafka client, which runs on its own event loop for the duration of one test. Any thread may
 * call it.
 */
final class ControlClient {

    /** Other threads cannot wake up the event loop. */
    private static final long POLL_NANOS = Nanos.ofMillis(4);
    private static final long CALL_TIMEOUT_NANOS = Nanos.ofSeconds(30);
    /** The request timeout is short, so that the client soon abandons a paused broker. */
    private static final ClientSettings SETTINGS =
            new ClientSettings("test-cluster", Nanos.ofSeconds(5), Nanos.ofMillis(5), Nanos.ofMillis(200), Map.of());

    private final RealCluster cluster;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final RecordWriter writer = new RecordWriter();
    private final RealNode loop;
    private volatile boolean isClosed;
    @LateInit
    private AdminClient admin;
    @LateInit
    private Timer poll;

    ControlClient(RealCluster cluster) {
        this.cluster = cluster;
        loop = cluster.startClient(new ClientProgram(cluster.brokerAddresses(), SETTINGS, this::onStart));
    }

    private void onStart(ShardEnv env, ClusterClient client) {
        admin = new AdminClient(env, client, CALL_TIMEOUT_NANOS);
        writer.start(env, client);
        poll = env.timers().create("tasks", this::runTasks);
        runTasks();
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
        writer.sendDueRecords();
        poll.startIn(POLL_NANOS);
    }

    RecordWriter writer() {
        return writer;
    }

    /** Starts an admin call without waiting. */
    <T> PendingAdminCall<T> send(AdminCall<T> call) {
        short version = (short) Math.min(call.highestVersion(), call.api().highestVersion());
        try {
            // On the event loop, a name that is too long to encode would end the client.
            call.request(version).sizeBytes(version);
        } catch (WireEncodingException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        PendingAdminCall<T> pending = new PendingAdminCall<>(call);
        tasks.add(() -> pending.sendWith(admin));
        return pending;
    }

    <T> AdminResult<T> call(AdminCall<T> call) {
        return await(send(call));
    }

    /**
     * Makes concurrent calls that must succeed.
     *
     * @param action completes the error message "failed to ..."
     * @param tolerated errors that count as success, typically because a retry causes them
     */
    <T> void callAll(String action, List<AdminCall<T>> calls, ErrorCode... tolerated) {
        for (PendingAdminCall<T> pending : calls.stream().map(this::send).toList()) {
            AdminResult<T> result = await(pending);
            if (result.isOk() || List.of(tolerated).contains(result.error())) {
                continue;
            }
            String message = "failed to " + action + ": " + result.error() + ": "
                    + Objects.requireNonNullElse(result.message(), result.error().message());
            if (result.error().isRetriable()) {
                throw new AssertionError(message + " Is a majority of the brokers running and connected?");
            }
            throw new IllegalArgumentException(message);
        }
    }

    private <T> AdminResult<T> await(PendingAdminCall<T> pending) {
        cluster.awaitUntil("a response to an admin request", () -> isClosed || pending.result() != null);
        requireOpen();
        return requireNonNull(pending.result());
    }

    /** Fails a call that belongs to an earlier test. */
    void requireOpen() {
        if (isClosed) {
            throw new AssertionError("The cluster was reset during this call.");
        }
    }

    void close() {
        isClosed = true;
        loop.close();
    }
}
