package dev.seedlog.sim.workload.stubborn;

import dev.seedlog.base.Nanos;
import dev.seedlog.client.ClientChannel;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.ClusterClient;
import dev.seedlog.client.CoordinatorLookup;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.frame.ResponseHandler;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The base class of uncooperative clients, which test coordinator timeouts. Each client has its own connections, and
 * sends one request at a time to a coordinator until the workload ends.
 */
abstract class StubbornClient {

    /** The rebalance timeout and the transaction timeout. It is short, so that it ends between two faults. */
    static final int TIMEOUT_MS = 2_000;

    private static final long STEP_NANOS = Nanos.ofMillis(500);

    private final Workload workload;
    private final RandomSource random;
    private final ClusterClient cluster;
    private final CoordinatorLookup lookup;
    private final Timer step;
    private boolean isWaiting;

    StubbornClient(ShardEnv env, Workload workload, ClientSettings settings, String name,
            CoordinatorLookup.KeyType type, String key) {
        this.workload = workload;
        random = env.random().fork(name);
        cluster = new ClusterClient(env, workload.bootstrap(), settings, channel -> {});
        lookup = new CoordinatorLookup(env, cluster, type, key, STEP_NANOS, new CoordinatorLookup.Listener() {
            @Override
            public void onProgress() {
                // The next step uses the coordinator.
            }

            @Override
            public void onRejected(ErrorCode error) {
                // The next step searches again.
            }
        });
        step = env.timers().create("stubborn step", this::step);
        step.startIn(STEP_NANOS);
    }

    /** Sends the next request. */
    abstract void sendNext(ClientChannel coordinator);

    final RandomSource random() {
        return random;
    }

    private void step() {
        if (workload.ending()) {
            stop();
            return;
        }
        step.startIn(STEP_NANOS);
        ClientChannel coordinator = isWaiting || !workload.topicsCreated() ? null : lookup.channel();
        if (coordinator != null) {
            sendNext(coordinator);
        }
    }

    /** Sends nothing for up to five timeouts, so that even a late timer expires in some cases. */
    final void rest() {
        step.startIn(Nanos.ofMillis(TIMEOUT_MS + random.nextInt(4 * TIMEOUT_MS)));
    }

    /** Sends a request. The handler is not called if the request is lost, or if the coordinator has moved. */
    final <R extends WireMessage> void send(ClientChannel coordinator, Api api, WireMessage request,
            BiFunction<WireReader, Short, R> reader, Consumer<R> handler) {
        isWaiting = coordinator.send(api, request, Nanos.ofMillis(TIMEOUT_MS), new ResponseHandler() {
            @Override
            public void onResponse(WireReader body, short version) {
                R response = reader.apply(body, version);
                isWaiting = false;
                Set<ErrorCode> errors = EnumSet.noneOf(ErrorCode.class);
                response.countErrors(code -> errors.add(ErrorCode.forCode(code)));
                if (errors.contains(ErrorCode.NOT_COORDINATOR)
                        || errors.contains(ErrorCode.COORDINATOR_NOT_AVAILABLE)) {
                    lookup.invalidate();
                } else {
                    handler.accept(response);
                }
            }

            @Override
            public void onLost(CloseReason why) {
                isWaiting = false;
                lookup.invalidate();
            }
        });
    }

    final void endTurn() {
        cluster.endTurn();
    }

    final void stop() {
        step.stop();
        lookup.stop();
        cluster.stop();
    }
}
