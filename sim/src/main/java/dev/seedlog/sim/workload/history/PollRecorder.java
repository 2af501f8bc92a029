package dev.seedlog.sim.workload.history;

import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.Lane;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.Polled;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Records a consumer's reads in the operation history. */
public final class PollRecorder {

    private final Recorder recorder;
    private final Lane lane;
    private final TreeSet<Long> keys = new TreeSet<>();

    public PollRecorder(Recorder recorder) {
        this.recorder = recorder;
        this.lane = recorder.history().lane();
    }

    public Lane lane() {
        return lane;
    }

    /** Records that the consumer has started reading a partition or has changed its position. */
    public void begins(int key) {
        ends(key);
        keys.add((long) key);
        assign();
    }

    /** It stops reading a partition. */
    public void ends(int key) {
        if (keys.remove((long) key)) {
            assign();
        }
    }

    private void assign() {
        OpValue all = new OpValue.Numbers(List.copyOf(keys));
        lane.invoke(F.ASSIGN, all).ok(all);
    }

    /** Records a response with records or a new position. */
    public void polled(Polled shown, long position, long nextPosition, boolean last) {
        if (shown.size() > 0 || position != nextPosition || last) {
            Extras extras = Extras.of(Extras.POSITIONS, Map.of(shown.key(), List.of(position, nextPosition)));
            lane.invoke(F.POLL, OpValue.mops(Mop.Poll.NO_RESPONSE)).ok(OpValue.mops(new Mop.Poll(List.of(shown))),
                    last ? extras.with(Extras.FINAL, true) : extras);
        }
    }

    /**
     * Records OFFSET_OUT_OF_RANGE.
     *
     * @param surelyLeads whether the broker certainly was the leader; a former leader may be missing records
     */
    public void outOfRange(int key, long position, boolean surelyLeads) {
        if (!surelyLeads) {
            begins(key);
            return;
        }
        lane.invoke(F.POLL, OpValue.mops(Mop.Poll.NO_RESPONSE)).fail(Extras.of(Extras.ERROR, Extras.OFFSET_OUT_OF_RANGE)
                .with(Extras.POSITIONS, Map.of(key, List.of(position, position))));
    }

    /** The consumer has crashed. */
    public void crashed() {
        keys.clear();
        lane.crash();
    }
}
