package dev.seedlog.histories;

import java.util.Locale;

/**
 * A place where testing deliberately looks away: the generator avoids a combination, the fault budget skips a fault, or
 * a check makes an exception. Every excuse can hide bugs, so each one has a name and a reason, and is counted.
 * {@code ci/sim/excuses.sh} prints them all. Enum constants implement this interface.
 */
public interface Excuse {
    /** The name of the enum constant. */
    String name();

    /** What is avoided or not checked, as one sentence of Markdown. */
    String description();

    /** Why the excuse is needed. */
    Reason reason();

    /** The name in reports, such as {@code unclean-election}. */
    default String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The justification of an excuse. {@code text} is Markdown. */
    record Reason(Kind kind, String text) {
        /** No broker could do better, or no observer could tell. {@code why} is a sentence. */
        public static Reason inherent(String why) {
            return new Reason(Kind.INHERENT, why);
        }

        /** Kafka's code or protocol decides the behavior. {@code why} is a sentence. */
        public static Reason kafka(String why) {
            return new Reason(Kind.KAFKA, why);
        }

        /** {@code title} is the start of a known issue's bold title in specs/reference/known-issues.md. */
        public static Reason knownIssue(String title) {
            return new Reason(Kind.KNOWN_ISSUE, title);
        }
    }

    /** The kinds of reasons. See the factory methods of {@link Reason}. */
    enum Kind {
        INHERENT, KAFKA, KNOWN_ISSUE
    }
}
