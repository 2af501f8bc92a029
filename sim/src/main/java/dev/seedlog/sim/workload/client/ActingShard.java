package dev.seedlog.sim.workload.client;

import static java.util.Objects.requireNonNull;

import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The base class of clients that perform random actions one at a time, followed by a final action when the workload
 * ends.
 *
 * @param <A> the type of actions
 */
public abstract class ActingShard<A> extends ClientShard {

    private static final long TIMEOUT_NANOS = 15_000_000_000L;
    private static final long LOOK_NANOS = 300_000_000;
    private static final int PERMILLE = 1000;

    private final List<A> actions;
    private final long meanPauseNanos;
    private final RandomSource random;
    private final Timer next;
    private @Nullable AdminClient admin;

    @SuppressWarnings("this-escape") // The timer is not started yet.
    protected ActingShard(Workload workload, ClientSettings client, ShardEnv env, NodeControl control, String name,
            List<A> actions, long meanPauseNanos) {
        super(workload, client, env, control);
        this.actions = actions;
        this.meanPauseNanos = meanPauseNanos;
        this.random = env.random().fork(name);
        this.next = env.timers().create(name, this::act);
    }

    protected RandomSource random() {
        return random;
    }

    /** The admin client, available from the first event loop iteration. */
    public AdminClient admin() {
        return requireNonNull(admin);
    }

    /** Whether the event loop has started and no admin call is pending. */
    public boolean isAdminIdle() {
        return admin != null && admin.pending() == 0;
    }

    /** Called in the first event loop iteration, after the admin client has been created. */
    protected abstract void prepare();

    protected abstract void act(A action);

    /** Called repeatedly at the end, when no new actions may start. */
    protected abstract void finish();

    @Override
    protected final void begin() {
        admin = new AdminClient(env(), cluster(), TIMEOUT_NANOS);
        prepare();
        next.startIn(LOOK_NANOS);
    }

    @Override
    protected final void end() {
        next.stop();
        admin().stop();
    }

    private void act() {
        if (!workload().topicsCreated()) {
            next.startIn(LOOK_NANOS);
            return;
        }
        cluster().want(workload().topicNames());
        if (workload().ending()) {
            finish();
            next.startIn(LOOK_NANOS);
        } else {
            act(actions.get(random.nextInt(actions.size())));
            next.startIn(meanPauseNanos / PERMILLE * (100 + random.nextInt(1_800)));
        }
    }
}
