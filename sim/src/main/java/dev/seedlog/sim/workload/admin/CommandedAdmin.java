package dev.seedlog.sim.workload.admin;

import dev.seedlog.base.LateInit;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.client.admin.AdminListener;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.env.Timer;
import dev.seedlog.sim.workload.client.ClientShard;
import dev.seedlog.sim.workload.client.Workload;
import java.util.ArrayDeque;
import java.util.Deque;

/** An admin client that sends requests on behalf of a test scenario. */
public final class CommandedAdmin implements NodeProgram {

    private static final long LOOK_NANOS = 2_000_000;
    private static final long TIMEOUT_NANOS = 60_000_000_000L;

    private final Workload workload;
    private final ClientSettings client;
    /** The calls that were not sent yet. They are sent from the client's own event loop. */
    private final Deque<Order<?>> orders = new ArrayDeque<>();

    private record Order<T>(AdminCall<T> call, AdminListener<T> listener) {

        private void give(AdminClient admin) {
            admin.callOnce(call, listener);
        }
    }

    public CommandedAdmin(Workload workload, ClientSettings client) {
        this.workload = workload;
        this.client = client;
    }

    /** Sends a request soon. It is not retried if it may have taken effect. */
    public <T> void call(AdminCall<T> call, AdminListener<T> listener) {
        orders.add(new Order<>(call, listener));
    }

    @Override
    public ShardProgram createShard(ShardEnv env, NodeControl control) {
        return new Shard(env, control);
    }

    /** The client's logic, which runs on a single event loop. */
    private final class Shard extends ClientShard {

        private final Timer look;
        @LateInit
        private AdminClient admin;

        private Shard(ShardEnv env, NodeControl control) {
            super(CommandedAdmin.this.workload, client, env, control);
            this.look = env.timers().create("orders", this::obey);
        }

        @Override
        protected void begin() {
            admin = new AdminClient(env(), cluster(), TIMEOUT_NANOS);
            look.startIn(0);
        }

        @Override
        protected void end() {
            look.stop();
            admin.stop();
        }

        private void obey() {
            while (!orders.isEmpty()) {
                orders.poll().give(admin);
            }
            look.startIn(LOOK_NANOS);
        }
    }
}
