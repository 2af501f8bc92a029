package dev.seedlog.simjvm;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;

/**
 * Provides deterministic random numbers to a simulated process. Libraries generate some random numbers only once per
 * JVM, for example to name generated classes, and those calls must not change the numbers that other code gets. Each
 * calling class therefore has its own streams, which are reseeded in every event loop iteration.
 */
final class RandomStreams {

    /**
     * Identifying the caller takes microseconds. After this many consecutive calls from one class, that class's stream
     * is used for the rest of the turn.
     */
    private static final int MAX_LOOKUPS = 500;

    private final long seed;
    private final LongSupplier nowNanos;
    private final Map<String, SplittableRandom> streams = new HashMap<>();
    private final Map<String, Streak> streaks = new HashMap<>();

    /** Counts the latest consecutive random numbers of one kind that came from the same stream. */
    private record Streak(SplittableRandom stream, int draws) {
    }

    RandomStreams(long seed, LongSupplier nowNanos) {
        this.seed = seed;
        this.nowNanos = nowNanos;
    }

    void beginTurn() {
        streams.clear();
        streaks.clear();
    }

    SplittableRandom named(String stream) {
        return streams.computeIfAbsent(stream, name -> new SplittableRandom(
                new SplittableRandom(seed + name.hashCode()).nextLong() ^ nowNanos.getAsLong()));
    }

    SplittableRandom ofCaller(String kind) {
        Streak last = streaks.get(kind);
        if (last != null && last.draws == MAX_LOOKUPS) {
            return last.stream;
        }
        SplittableRandom stream = named(kind.concat(Frames.callingClass()));
        streaks.put(kind, new Streak(stream, last != null && last.stream == stream ? last.draws + 1 : 1));
        return stream;
    }
}
