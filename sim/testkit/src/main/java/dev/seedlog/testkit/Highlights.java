package dev.seedlog.testkit;

import dev.seedlog.sim.report.Line;
import dev.seedlog.testkit.Journal.Entry;
import dev.seedlog.testkit.Journal.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
 * Selects the events that explain a failure, so that they fit on a screen: faults and rebalances, the last steps of a
 * process before each fault, and the way of the first record that the failure names.
 */
final class Highlights {

    /** A word with a digit, such as {@code order-17} or {@code orders-0@8}. */
    private static final Pattern ID = Pattern.compile("(?=[\\w.@-]*\\d)\\w([\\w.@-]*\\w)?");
    private static final Pattern NUMBER = Pattern.compile("[\\d.]+");
    private static final int MAX_IDS = 20;
    private static final int MAX_FOCUSED = 14;
    private static final int MAX_TURNING_POINTS = 20;
    private static final int MAX_CONTEXT = 9;
    private static final int STEPS_BEFORE = 3;

    private final List<Entry> entries;
    /** The indexes of the entries about the record that the failure names. */
    private final List<Integer> focused;

    Highlights(Journal journal, String failure) {
        entries = journal.entries(kind -> kind.compareTo(Kind.STEP) >= 0);
        // An assertion on a collection lists all elements on a long line, and the wrong ones on a short one.
        focused = failure.lines().sorted(Comparator.comparingInt(String::length))
                .map(line -> about(ids(line).limit(MAX_IDS).toList(), journal.records()))
                .filter(found -> !found.isEmpty()).findFirst().orElse(List.of());
    }

    private static Stream<String> ids(String text) {
        return ID.matcher(text).results().map(MatchResult::group).filter(id -> !NUMBER.matcher(id).matches());
    }

    /** The entries about all positions among these words, and about the first other word that any entry has. */
    private List<Integer> about(List<String> ids, CommittedRecords records) {
        Map<Boolean, List<String>> isPosition = ids.stream().collect(Collectors.partitioningBy(id -> id.contains("@")));
        return Stream.concat(isPosition.getOrDefault(true, List.of()).stream().map(id -> about(id, records)),
                isPosition.getOrDefault(false, List.of()).stream().map(id -> about(id, records))
                        .filter(found -> !found.isEmpty() && found.size() <= MAX_FOCUSED).limit(1))
                .flatMap(List::stream).distinct().sorted().limit(MAX_FOCUSED).toList();
    }

    private List<Integer> about(String id, CommittedRecords records) {
        List<RecordRange> named = records.find(text -> text.contains(id) && ids(text).anyMatch(id::equals));
        return indexes(entry -> entry.records() != null ? named.stream().anyMatch(entry.records()::contains)
                : entry.kind() == Kind.STEP && ids(entry.text().get()).anyMatch(id::equals));
    }

    /** The time at which the record that the failure names was first touched. */
    Optional<Long> focusNanos() {
        return focused.stream().findFirst().map(index -> entries.get(index).nanos());
    }

    List<Line> lines() {
        List<Integer> turningPoints = nearest(indexes(entry -> entry.kind() == Kind.TURNING_POINT).stream(),
                MAX_TURNING_POINTS);
        Set<Integer> chosen = new TreeSet<>(focused);
        chosen.addAll(turningPoints);
        chosen.addAll(nearest(turningPoints.stream().flatMap(this::stepsBefore).distinct(), MAX_CONTEXT));
        if (focused.isEmpty()) {
            chosen.addAll(nearest(indexes(entry -> true).stream(), 2 * STEPS_BEFORE));
        }
        return chosen.stream().map(index -> entries.get(index).line()).toList();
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
