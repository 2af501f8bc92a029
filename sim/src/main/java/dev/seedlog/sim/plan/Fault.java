package dev.seedlog.sim.plan;

import java.math.BigDecimal;

/**
 * An immutable description of one fault in a {@link Plan}. The text form includes every field:
 *
 * <pre>
 * kill node 2 at 12.4 s for 3 s
 * power-cut the leader of orders-0 at 20 s for 0.5 s during a write
 * partition the active controller at 31.07 s for 8 s, variant 4711
 * kill the next node that appends a voter set at 40 s for 1 s
 * rare-paths log.roll with probability 0.12
 * </pre>
 *
 * <p>A fault does not depend on other faults or on the plan's noise seed (which controls network and disk timing), so
 * it keeps its meaning when shrinking removes other faults.
 */
public sealed interface Fault {
    /** The probability 1, in thousandths. */
    int CERTAIN_PERMILLE = 1_000;

    /**
     * Reads a fault from its text.
     *
     * @throws IllegalArgumentException if the text is no fault; the message shows the expected form
     */
    static Fault parse(String text) {
        return FaultParser.parse(text);
    }

    /** The fault kind. The fault's text form starts with the kind's id. */
    FaultKind kind();

    /** The moment at which a kill or a power cut hits its process. */
    enum Timing {
        /** At the time of the fault. */
        IMMEDIATE(""),
        /** During the next event loop iteration that writes to disk, or after 2 s if there is no write. */
        DURING_WRITE(" during a write"),
        /** Within 20 ms after a probe that is still rare in this run, or after 20 s without one. */
        AFTER_RARE_PATH(" after a rare path");

        private final String text;

        Timing(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }

    /**
     * A fault that is injected into a target at a given time. The fault is skipped if the target does not exist at that
     * time, or if fault injection has already ended.
     *
     * @param kind a kind that is not {@linkplain FaultKind#lasting lasting}
     * @param target a target that the kind {@linkplain FaultKind#accepts accepts}
     * @param atMs the virtual time, as in the timeline of the run
     * @param durationMs how long the fault lasts, or the process stays down; 0 if the kind has no duration
     * @param timing {@link Timing#IMMEDIATE}, unless the kind is a kill or a power cut
     * @param variant the seed of all other details, such as the peers in a network partition or the bit that flips; 0
     *     if the kind has none. A partition with variant 0 cuts the links to all other nodes, but not to clients
     */
    record Scheduled(FaultKind kind, Target target, int atMs, int durationMs, Timing timing, int variant)
            implements Fault {
        /** @throws IllegalArgumentException if a component does not fit the kind */
        public Scheduled {
            require(kind.accepts(target), kind, "cannot hit " + target);
            require(atMs >= 0, kind, "cannot happen at a negative time");
            require(kind.hasDuration() ? durationMs > 0 : durationMs == 0, kind, "cannot last " + durationMs + " ms");
            require(timing == Timing.IMMEDIATE || kind.hasTiming(), kind, "cannot happen" + timing.text);
            require(timing == Timing.IMMEDIATE || !(target instanceof Window), kind,
                    "waits for a window, so it cannot also happen" + timing.text);
        }

        /** Creates a fault with immediate timing and variant 0. */
        public Scheduled(FaultKind kind, Target target, int atMs, int durationMs) {
            this(kind, target, atMs, durationMs, Timing.IMMEDIATE, 0);
        }

        Scheduled hitting(Target other) {
            return new Scheduled(kind, other, atMs, durationMs, timing, variant);
        }

        /** This fault at another time. */
        public Scheduled at(int otherMs) {
            return new Scheduled(kind, target, otherMs, durationMs, timing, variant);
        }

        Scheduled atOnce() {
            return new Scheduled(kind, target, atMs, durationMs, Timing.IMMEDIATE, variant);
        }

        @Override
        public String toString() {
            return kind.id() + " " + target + " at " + thousandths(atMs) + " s"
                    + (durationMs == 0 ? "" : " for " + thousandths(durationMs) + " s")
                    + timing.text
                    + (variant == 0 ? "" : ", variant " + variant);
        }
    }

    /**
     * Forces production code to take a legal but unusual code path until fault injection ends. FoundationDB calls this
     * technique "buggify".
     *
     * @param id the argument of {@code Faults.at}
     * @param permille the probability for each call, from 1 to 1000
     */
    record RarePath(String id, int permille) implements Fault {
        /** @throws IllegalArgumentException if the probability is out of range */
        public RarePath {
            requireProbability(FaultKind.RARE_PATHS, permille);
        }

        @Override
        public FaultKind kind() {
            return FaultKind.RARE_PATHS;
        }

        @Override
        public String toString() {
            return kind().id() + " " + id + " with probability " + thousandths(permille);
        }
    }

    /**
     * A network condition that applies to all links for the entire run.
     *
     * @param kind {@link FaultKind#SLOW_PERIODS} or {@link FaultKind#CHUNKS}
     * @param permille the probability for each period of a link or for each connection, from 1 to 1000
     */
    record LinkCondition(FaultKind kind, int permille) implements Fault {
        /** @throws IllegalArgumentException for another kind, or if the probability is out of range */
        public LinkCondition {
            require(kind == FaultKind.SLOW_PERIODS || kind == FaultKind.CHUNKS, kind, "is not a link condition");
            requireProbability(kind, permille);
        }

        @Override
        public String toString() {
            return kind.id() + " with probability " + thousandths(permille);
        }
    }

    private static void requireProbability(FaultKind kind, int permille) {
        require(permille > 0 && permille <= CERTAIN_PERMILLE, kind, "cannot have probability " + thousandths(permille));
    }

    private static void require(boolean condition, FaultKind kind, String problem) {
        if (!condition) {
            throw new IllegalArgumentException("the fault " + kind.id() + " " + problem);
        }
    }

    private static String thousandths(int value) {
        return BigDecimal.valueOf(value, 3).stripTrailingZeros().toPlainString();
    }
}
