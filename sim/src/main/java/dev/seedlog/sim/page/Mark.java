package dev.seedlog.sim.page;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** A point, bar or arrow in the timeline viewer. A mark is added when its activity starts, and is completed later. */
final class Mark {

    /** The end of a mark that lasts as long as the run, or of a message that never arrives. */
    static final long OPEN = -1;

    private static final int MAX_DETAIL_CHARACTERS = 4000;

    /** The kinds of marks, each with the maximum number of marks that the timeline viewer keeps. */
    enum Kind {
        /** An operation of a client. */
        OPERATION(250_000),
        /** A request or a response. */
        MESSAGE(100_000),
        /** The flush of a file. */
        FLUSH(50_000),
        /** An event of a node, or a change of the metadata. */
        LOG(50_000),
        /** A fault. */
        FAULT(50_000),
        /** The time in which a node is down or paused. */
        OUTAGE(50_000),
        /** A replica's role, or a partition's leader and ISR. */
        ROLE(50_000),
        /** The offsets, epochs, segments and holes of a replica's log, from this time on. */
        REPLICA(250_000);

        private final int maxCount;

        Kind(int maxCount) {
            this.maxCount = maxCount;
        }

        int maxCount() {
            return maxCount;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Kind kind;
    private final String lane;
    private final long beginNanos;
    private final Set<String> subjects = new TreeSet<>();
    private long endNanos;
    private String label;
    private String status = "";
    private String detail = "";
    private List<?> data = List.of();

    /** Creates a mark without duration. */
    Mark(Kind kind, String lane, long beginNanos, String label) {
        this.kind = kind;
        this.lane = lane;
        this.beginNanos = beginNanos;
        this.endNanos = beginNanos;
        this.label = label;
    }

    static String partition(String name) {
        return "partition " + name;
    }

    static String group(String name) {
        return "group " + name;
    }

    Kind kind() {
        return kind;
    }

    long beginNanos() {
        return beginNanos;
    }

    /** The partitions, groups and registers that it concerns; the caller may add more. */
    Set<String> subjects() {
        return subjects;
    }

    Mark about(String subject) {
        subjects.add(subject);
        return this;
    }

    Mark until(long nanos) {
        endNanos = nanos;
        return this;
    }

    String label() {
        return label;
    }

    Mark label(String text) {
        label = text;
        return this;
    }

    /** Sets the word that decides its color, such as {@code ok} or {@code leader}. */
    Mark status(String word) {
        status = word;
        return this;
    }

    /** Adds a line to the text that a click shows. */
    Mark addDetail(String text) {
        detail += (detail.isEmpty() ? "" : "\n") + (text.length() <= MAX_DETAIL_CHARACTERS ? text
                : text.substring(0, MAX_DETAIL_CHARACTERS) + " ... and " + (text.length() - MAX_DETAIL_CHARACTERS)
                        + " more characters");
        return this;
    }

    /** Sets the values that only its kind has. {@code model.js} names them. */
    Mark data(Object... values) {
        data = List.of(values);
        return this;
    }

    /** The form in which {@code model.js} reads it. */
    List<Object> row() {
        return List.of(kind.word(), lane, beginNanos, endNanos, label, status, List.copyOf(subjects), detail, data);
    }
}
