package dev.seedlog.sim.workload.history;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.event.Subject;
import dev.seedlog.histories.Finding;
import dev.seedlog.histories.Seen;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Identifies what a violation affects, such as a group or a partition. The scope determines which events the report
 * shows.
 *
 * @param subjects at most one subject of each kind, ordered by kind. The report shows the first subject's timeline,
 *     narrowed by the other subjects: for example, a group and then one of its partitions
 * @param offset the first affected offset of the partition, or {@link Finding#NO_OFFSET}
 */
public record Scope(List<Subject> subjects, long offset) {

    /** The whole cluster. */
    public static final Scope CLUSTER = of();

    /** Sorts the subjects. */
    public Scope {
        subjects = subjects.stream().sorted().toList();
    }

    public static Scope of(Subject... subjects) {
        return new Scope(List.of(subjects), Finding.NO_OFFSET);
    }

    public static Scope of(TopicPartition partition) {
        return of(Subject.of(partition));
    }

    /** The scope of a violation in a history. Unknown kinds of subjects are ignored. */
    public static Scope of(Seen seen) {
        return new Scope(Stream.of(Subject.Kind.values()).flatMap(kind -> Stream.ofNullable(seen.about().get(key(kind)))
                .map(name -> new Subject(kind, name))).toList(), seen.offset());
    }

    /** This scope at an offset of its partition. */
    public Scope at(long firstOffset) {
        return new Scope(subjects, firstOffset);
    }

    /** The subject whose timeline is shown. For a cluster-wide scope, this is all nodes. */
    public Subject main() {
        return subjects.isEmpty() ? Subject.node("") : subjects.get(0);
    }

    /** Whether it has this subject, or none of its kind. */
    public boolean includes(Subject subject) {
        return subjects.stream().allMatch(own -> own.kind() != subject.kind() || own.equals(subject));
    }

    /** The names of the subjects by their kinds, as files have them: {@code transactional-id}. */
    public Map<String, String> names() {
        Map<String, String> names = new TreeMap<>();
        subjects.forEach(subject -> names.put(key(subject.kind()), subject.name()));
        return names;
    }

    private static String key(Subject.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
