package dev.seedlog.histories;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Records an operation history during a run. A logical client process runs one operation at a time, and is retired
 * after the first operation with an unknown outcome. Operations that are still pending at the end are recorded with an
 * unknown outcome.
 *
 * <p>Each {@link Lane} runs one process at a time. When a process is retired, its successor's number is the old number
 * plus the concurrency, so a process's lane is its number modulo the concurrency. Only pending operations are kept in
 * memory.
 */
public final class HistoryRecorder {

    /** The version of the additions to Jepsen's format. */
    public static final int FORMAT_VERSION = 1;

    private final EntryWriter entries;
    private final int concurrency;
    private final List<Lane> lanes = new ArrayList<>();
    private boolean started;

    /**
     * @param sink receives the entries
     * @param nowNanos the clock; while it is behind the last entry, entries repeat that entry's time
     * @param concurrency the largest number of lanes
     */
    public HistoryRecorder(OpSink sink, LongSupplier nowNanos, int concurrency) {
        if (concurrency < 1) {
            throw new IllegalArgumentException("concurrency " + concurrency);
        }
        this.entries = new EntryWriter(sink, nowNanos);
        this.concurrency = concurrency;
    }

    /**
     * Writes the description of the run as the first entry. Such a history also has an end mark, which shows that it is
     * complete.
     *
     * @param description attributes such as the seed
     */
    public void begin(Extras description) {
        if (entries.size() != 0) {
            throw new IllegalStateException("the first entry of a history must be its begin marker");
        }
        started = true;
        nemesis(F.HISTORY_BEGIN, OpValue.num(FORMAT_VERSION), description);
    }

    /**
     * Creates a lane.
     *
     * @throws IllegalStateException if there are as many lanes as the concurrency
     */
    public Lane lane() {
        if (lanes.size() == concurrency) {
            throw new IllegalStateException("a history cannot have more than " + concurrency + " lanes");
        }
        Lane lane = new Lane(entries, lanes.size(), concurrency);
        lanes.add(lane);
        return lane;
    }

    /** Creates the lanes of a client that has several operations open at a time. */
    public LaneGroup laneGroup() {
        return new LaneGroup(this::lane);
    }

    /** Records an entry of the nemesis. */
    public Op nemesis(F f, OpValue value) {
        return nemesis(f, value, Extras.NONE);
    }

    /** Records an entry of the nemesis with attributes. */
    public Op nemesis(F f, OpValue value, Extras extras) {
        return entries.write(Op.NEMESIS, OpType.INFO, f, value, extras);
    }

    /** Ends the history. Open operations get an unknown outcome. */
    public void finish() {
        if (!entries.isFinished()) {
            for (Lane lane : lanes) {
                if (!lane.idle()) {
                    requireNonNull(lane.open()).info(Extras.of(Extras.ERROR, new Keyword("unfinished")));
                }
            }
            if (started) {
                nemesis(F.HISTORY_END, OpValue.num(entries.size()));
            }
            entries.finish();
        }
    }

    /** The number of entries. */
    public long size() {
        return entries.size();
    }
}
