package dev.seedlog.sim.workload.fuzz;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.sim.workload.hostile.HostileConnection;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ApiVersionsRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Opens more connections than {@code max.connections.per.ip} allows, once per run. Connections that get a response both
 * before and after some instant were all open on the broker at that instant.
 */
final class ConnectionBurst implements Consumer<FuzzClient> {

    /** More than any node or well-behaved client needs. */
    static final int MAX_CONNECTIONS = 100;
    private static final long ROUND_MS = 1_000;

    private final List<HostileConnection> accepted = new ArrayList<>();
    private boolean hasStarted;
    private int stillOpen;

    @Override
    public void accept(FuzzClient client) {
        if (hasStarted) {
            return;
        }
        hasStarted = true;
        HostPort broker = client.anyBroker();
        for (int i = 0; i <= MAX_CONNECTIONS; i++) {
            HostileConnection connection = client.connect(broker);
            connection.closeAfter(2 * ROUND_MS);
            ping(connection, () -> accepted.add(connection));
        }
        client.env().timers()
                .create("connection burst", () -> accepted.forEach(each -> ping(each, () -> count(client.recorder()))))
                .startIn(Nanos.ofMillis(ROUND_MS));
    }

    private void count(Recorder recorder) {
        stillOpen++;
        recorder.reachedIf(RunSituation.ADDRESS_LIMIT_REACHED, stillOpen == MAX_CONNECTIONS);
        if (stillOpen > MAX_CONNECTIONS) {
            recorder.broken("state-limit-exceeded", Scope.CLUSTER,
                    "a broker served " + stillOpen + " connections from one IP address");
        }
    }

    private static void ping(HostileConnection connection, Runnable onResponse) {
        connection.send(Api.API_VERSIONS, (short) 0, ApiVersionsRequest.builder().build(), any -> onResponse.run());
    }
}
