package dev.seedlog.testkit;

import dev.seedlog.sim.journal.Journal;
import dev.seedlog.sim.journal.Journal.Entry;
import dev.seedlog.sim.journal.Journal.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Helps diagnose nondeterminism by describing the first difference between two runs of the same seed. */
final class Difference {

    private static final int CONTEXT_CHARACTERS = 70;

    private Difference() {
    }

    /**
     * The first request that differs, or else the first other event, as indented lines. Log lines come second, because
     * they may name threads or real durations.
     */
    static String between(Journal first, Journal second) {
        return Stream.<Predicate<Kind>>of(Kind.REQUEST::equals, kind -> kind != Kind.DETAIL)
                .map(isCompared -> between(first.entries(isCompared), second.entries(isCompared)))
                .filter(text -> !text.isEmpty()).findFirst()
                .orElse("\n  Their requests and steps are equal: only thread waits or the verdicts differ.");
    }

    private static String between(List<Entry> first, List<Entry> second) {
        int index = Arrays.mismatch(first.stream().map(Entry::line).toArray(),
                second.stream().map(Entry::line).toArray());
        if (index < 0) {
            return "";
        }
        return sides(exactLine(first, index), exactLine(second, index))
                + (index < Math.min(first.size(), second.size()) ? detail(first.get(index), second.get(index)) : "");
    }

    private static String exactLine(List<Entry> entries, int index) {
        if (index == entries.size()) {
            return "ends";
        }
        Entry entry = entries.get(index);
        return String.format(Locale.ROOT, "%.9fs  %s  %s", entry.nanos() / 1e9, entry.source(), entry.text().get());
    }

    private static String detail(Entry first, Entry second) {
        if (!first.source().equals(second.source())) {
            return "";
        } else if (first.text().get().equals(second.text().get())) {
            return "\n  Only the time differs.";
        } else if (first.request() == null || second.request() == null) {
            return "";
        }
        Map<String, String> others = RequestFields.of(second.request());
        for (Map.Entry<String, String> field : RequestFields.of(first.request()).entrySet()) {
            String other = others.getOrDefault(field.getKey(), "absent");
            int position = Arrays.mismatch(field.getValue().toCharArray(), other.toCharArray());
            if (position >= 0) {
                return "\n  They differ in " + field.getKey() + ":"
                        + sides(excerpt(field.getValue(), position), excerpt(other, position));
            }
        }
        return "";
    }

    private static String excerpt(String text, int position) {
        int start = Math.max(0, position - CONTEXT_CHARACTERS);
        int end = Math.min(text.length(), position + CONTEXT_CHARACTERS);
        return (start > 0 ? "..." : "") + text.substring(start, end) + (end < text.length() ? "..." : "");
    }

    private static String sides(String first, String second) {
        return "\n  first run:  " + first + "\n  second run: " + second;
    }
}
