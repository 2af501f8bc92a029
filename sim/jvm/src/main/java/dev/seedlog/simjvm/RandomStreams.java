package dev.seedlog.simjvm;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;

/**
 * The random numbers of a process. Libraries draw some only once in a JVM, as for the names of generated classes, and
 * these draws must not shift any others. So each calling class has its own streams, and each turn seeds them again.
 */
final class RandomStreams {

    /** Finding the caller takes microseconds. After this many draws in a row, its stream stays for the turn. */
    private static final int MAX_LOOKUPS = 500;

    private final long seed;
    private final LongSupplier nowNanos;
    private final Map<String, SplittableRandom> streams = new HashMap<>();
    private final Map<String, Streak> streaks = new HashMap<>();

    /** The latest draws of one kind, which all came from one stream. */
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
