package dev.seedlog.histories;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A pool of logical threads for a client that runs several operations concurrently. */
public final class LaneGroup {

    private final Supplier<Lane> newLane;
    private final List<Lane> lanes = new ArrayList<>();

    /** A group without lanes. {@code newLane} creates one. */
    LaneGroup(Supplier<Lane> newLane) {
        this.newLane = newLane;
    }

    /** Starts an operation in the first idle lane, or in a new one. */
    public Invocation invoke(F f, OpValue value, Extras extras) {
        for (Lane lane : lanes) {
            if (lane.idle()) {
                return lane.invoke(f, value, extras);
            }
        }
        Lane lane = newLane.get();
        lanes.add(lane);
        return lane.invoke(f, value, extras);
    }

    /** The number of lanes, which is the largest number of operations that were open at a time. */
    public int size() {
        return lanes.size();
    }
}
