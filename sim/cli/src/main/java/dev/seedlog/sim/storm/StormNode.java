package dev.seedlog.sim.storm;

/** The state of a real node during a {@code storm} fault injection run. */
final class StormNode {

    private final int id;
    private NodeState state = NodeState.SERVING;
    private boolean paused;
    private boolean stopsCleanly;
    private boolean reachable = true;
    private int refusals;

    /** A node that is ready. */
    StormNode(int id) {
        this.id = id;
    }

    int id() {
        return id;
    }

    boolean is(NodeState one) {
        return state == one;
    }

    void become(NodeState next) {
        if (!state.next().contains(next)) {
            throw new IllegalStateException("node " + id + " cannot become " + next + ": it is " + state);
        }
        state = next;
        if (next == NodeState.DOWN) {
            reachable = false;
        }
    }

    boolean paused() {
        return paused;
    }

    void setPaused(boolean pausedNow) {
        paused = pausedNow;
    }

    /** Whether it was shut down and must end cleanly. */
    boolean stopsCleanly() {
        return stopsCleanly;
    }

    void setStopsCleanly(boolean cleanly) {
        stopsCleanly = cleanly;
    }

    void setReachable(boolean reachableNow) {
        reachable = reachableNow;
    }

    /** Changes the number of faults that make it refuse connections. */
    void addRefusal(int more) {
        refusals += more;
    }

    /** Whether it refuses connections. */
    boolean refuses() {
        return !reachable || refusals > 0;
    }

    /** Whether its process is running and not about to end. */
    boolean alive() {
        return state == NodeState.STARTING || state == NodeState.SERVING;
    }

    /** Whether its process is running without any fault. */
    boolean sound() {
        return !paused && alive();
    }

    @Override
    public String toString() {
        return "node " + id + " is " + state + (paused ? " and paused" : "");
    }
}
