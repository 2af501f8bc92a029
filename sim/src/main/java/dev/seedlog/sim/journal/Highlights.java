package dev.seedlog.sim.journal;

import dev.seedlog.sim.journal.Journal.Entry;
import dev.seedlog.sim.journal.Journal.Kind;
import dev.seedlog.sim.report.Line;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Selects about one screenful of events to explain a test failure. The selection includes faults and rebalances, a
 * process's last steps before each fault, the first logged error, and the history of the first record mentioned in the
 * failure message.
 */
public final class Highlights {

    /** A word with a digit, such as {@code order-17} or {@code orders-0@8}. */
    private static final Pattern ID = Pattern.compile("(?=[\\w.@-]*\\d)\\w([\\w.@-]*\\w)?");
    private static final Pattern NUMBER = Pattern.compile("[\\d.]+");
    /** JUnit and AssertJ write this between the sides of a comparison. */
    private static final String BUT_WAS = " but was:";
    private static final int MAX_IDS = 20;
    private static final int MAX_FOCUSED = 14;
    private static final int MAX_TURNING_POINTS = 20;
    private static final int MAX_CONTEXT = 9;
    private static final int STEPS_BEFORE = 3;

    /** An identifier from the failure message, and the records whose position, key or value contains it. */
    private record Clue(String id, List<RecordRange> records) {

        boolean isPosition() {
            return id.contains("@");
        }

        boolean isIn(Entry entry) {
            return entry.records() != null ? records.stream().anyMatch(entry.records()::contains)
                    : entry.kind() == Kind.STEP && ids(entry.text().get()).anyMatch(id::equals);
        }

        /** For example {@code [order-8 at 4]}, with the offsets of its records in a range; empty without any. */
        String label(RecordRange range) {
            String offsets = records.stream().filter(range::contains).map(record -> String.valueOf(record.first()))
                    .collect(Collectors.joining(", "));
            return isPosition() || offsets.isEmpty() ? "" : " [" + id + " at " + offsets + "]";
        }
    }

    private final List<Entry> entries;
    private final List<Clue> clues;
    /** The indexes of the entries about the record that the failure names. */
    private final List<Integer> focused;

    public Highlights(Journal journal, String failure) {
        entries = journal.entries(kind -> kind.compareTo(Kind.STEP) >= 0);
        // An assertion on a collection lists all elements on a long line, and the wrong ones on a short one.
        clues = failure.replaceAll("\\R(?=" + BUT_WAS + ")", "").lines().sorted(Comparator.comparingInt(String::length))
                .map(line -> cluesIn(line, journal.records())).filter(found -> !found.isEmpty()).findFirst()
                .orElse(List.of());
        focused = aroundFirstFault(history(this::hasClue));
    }

    private static Stream<String> ids(String text) {
        return ID.matcher(text).results().map(MatchResult::group).filter(id -> !NUMBER.matcher(id).matches());
    }

    /**
     * Returns all record positions in a message line, plus the first other identifier (or two, for a comparison).
     * Identifiers that occur in few events are preferred.
     */
    private List<Clue> cluesIn(String line, CommittedRecords records) {
        List<Clue> all = ids(line).distinct().limit(MAX_IDS)
                .map(id -> new Clue(id, records.find(text -> text.contains(id) && ids(text).anyMatch(id::equals))))
                .filter(clue -> entries.stream().anyMatch(clue::isIn)).toList();
        List<Clue> rare = all.stream().filter(clue -> history(clue::isIn).size() <= MAX_FOCUSED).toList();
        Stream<Clue> words = (rare.isEmpty() ? all : rare).stream().filter(clue -> !clue.isPosition());
        return Stream.concat(all.stream().filter(Clue::isPosition), words.limit(line.contains(BUT_WAS) ? 2 : 1))
                .toList();
    }

    /** Returns the matching entries. If there are many, keeps only the first and last of each repeated line. */
    private List<Integer> history(Predicate<Entry> isWanted) {
        List<Integer> all = indexes(isWanted);
        if (all.size() <= MAX_FOCUSED) {
            return all;
        }
        return all.stream()
                .collect(Collectors.groupingBy(index -> entries.get(index).source() + entries.get(index).text().get()))
                .values().stream().flatMap(equal -> Stream.of(equal.get(0), equal.getLast())).distinct()
                .sorted().toList();
    }

    /** Shortens the history of a key to the part around the first fault of a process that has handled it. */
    private List<Integer> aroundFirstFault(List<Integer> history) {
        Set<String> handlers = history.stream().map(index -> entries.get(index).source()).collect(Collectors.toSet());
        int fault = indexes(entry -> entry.kind() == Kind.TURNING_POINT && handlers.contains(entry.source())).stream()
                .findFirst().orElse(0);
        long earlier = history.stream().filter(index -> index < fault).count();
        long skipped = Math.min(earlier - MAX_FOCUSED / 2, history.size() - MAX_FOCUSED);
        return history.stream().skip(Math.max(0, skipped)).limit(MAX_FOCUSED).toList();
    }

    /** The time at which the record that the failure names was first touched. */
    public Optional<Long> focusNanos() {
        return focused.stream().findFirst().map(index -> entries.get(index).nanos());
    }

    /** The number of events about the failure's record that {@link #lines} leaves out. */
    public long omittedCount() {
        Set<Integer> chosen = choose();
        return indexes(this::hasClue).stream().filter(index -> !chosen.contains(index)).count();
    }

    private boolean hasClue(Entry entry) {
        return clues.stream().anyMatch(clue -> clue.isIn(entry));
    }

    public List<Line> lines() {
        return choose().stream().map(index -> labeled(entries.get(index))).toList();
    }

    private Set<Integer> choose() {
        List<Integer> turningPoints = nearest(indexes(entry -> entry.kind() == Kind.TURNING_POINT).stream(),
                MAX_TURNING_POINTS);
        Set<Integer> chosen = new TreeSet<>(focused);
        chosen.addAll(turningPoints);
        chosen.addAll(nearest(turningPoints.stream().flatMap(this::stepsBefore).distinct(), MAX_CONTEXT));
        indexes(entry -> entry.text().get().startsWith("ERROR ")).stream().findFirst().ifPresent(chosen::add);
        if (focused.isEmpty()) {
            chosen.addAll(nearest(indexes(entry -> true).stream(), 2 * STEPS_BEFORE));
        }
        return chosen;
    }

    private Line labeled(Entry entry) {
        RecordRange range = entry.records();
        String labels =
                range == null ? "" : clues.stream().map(clue -> clue.label(range)).collect(Collectors.joining());
        return new Line(entry.nanos(), entry.source(), entry.text().get() + labels, 1);
    }

    /** The steps of the same process since its previous turning point, the latest first. */
    private Stream<Integer> stepsBefore(int end) {
        return Stream.iterate(end - 1, index -> index >= 0, index -> index - 1)
                .filter(index -> entries.get(index).source().equals(entries.get(end).source()))
                .takeWhile(index -> entries.get(index).kind() == Kind.STEP).limit(STEPS_BEFORE);
    }

    private List<Integer> nearest(Stream<Integer> indexes, int maxCount) {
        int center = focused.isEmpty() ? entries.size() : focused.get(0);
        return indexes.sorted(Comparator.comparingInt(index -> Math.abs(index - center))).limit(maxCount).toList();
    }

    private List<Integer> indexes(Predicate<Entry> isWanted) {
        return IntStream.range(0, entries.size()).filter(index -> isWanted.test(entries.get(index))).boxed().toList();
    }
}
