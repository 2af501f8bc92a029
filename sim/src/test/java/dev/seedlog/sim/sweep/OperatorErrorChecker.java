package dev.seedlog.sim.sweep;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.sweep.OperatorErrorClient.Acked;
import dev.seedlog.simworld.store.SimObjectStore;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Verifies the acknowledged records by searching for their bytes in all files and objects. It reads no manifest and no
 * checkpoint, and knows of a deletion only because the run has ordered it.
 */
final class OperatorErrorChecker {
    private final OperatorErrorCluster site;
    private final List<SimObjectStore> stores = new ArrayList<>();
    private final Set<Acked> deleted = new HashSet<>();
    /** The records whose last copy the operator has taken away, and not brought back. */
    private final Set<Acked> taken = new HashSet<>();
    /** The records that must exist, but need not be served. */
    private final Set<Acked> forked = new HashSet<>();

    OperatorErrorChecker(OperatorErrorCluster site) {
        this.site = site;
        stores.add(site.store);
    }

    /** Counts the copies in another store too. */
    void watch(SimObjectStore store) {
        stores.add(store);
    }

    /** An ordered deletion covers these of the records so far. */
    void allowDeletion(Predicate<Acked> isCovered) {
        site.client.acknowledged.stream().filter(isCovered).forEach(deleted::add);
    }

    /** Runs a step in which the operator replaces files or objects. No node is to blame for the records in them. */
    void excuse(Runnable step) {
        checkExistence();
        step.run();
        taken.clear();
        taken.addAll(vanished());
    }

    private Stream<Acked> owed() {
        return site.client.acknowledged.stream().filter(record -> !deleted.contains(record) && !taken.contains(record)
                && !(record.topic() == OperatorErrorTopic.COMPACTED && record.isOverwritten()));
    }

    private static Stream<String> valuesIn(SimObjectStore store, String prefix) {
        return store.urls(prefix).stream().map(store::read).flatMap(OperatorErrorClient::valuesIn);
    }

    private List<Acked> vanished() {
        Set<String> found = new HashSet<>();
        stores.forEach(store -> valuesIn(store, "").forEach(found::add));
        site.cluster.nodes().forEach(node -> OperatorErrorCluster.filesOf(node).forEach((path, content) -> {
            if (!path.endsWith(".deleted") && !path.contains("-delete/")) {
                OperatorErrorClient.valuesIn(content).forEach(found::add);
            }
        }));
        return owed().filter(record -> !found.contains(record.value())).toList();
    }

    void checkExistence() {
        List<Acked> vanished = vanished();
        assertTrue(vanished.isEmpty(), () -> "no disk and no store has " + describe(vanished));
    }

    /** The records that a consumer does not get at their offsets. */
    List<Acked> unserved() {
        Map<OperatorErrorTopic, Map<Long, String>> read = new EnumMap<>(OperatorErrorTopic.class);
        return owed()
                .filter(record -> record.topic() != OperatorErrorTopic.DOOMED && !forked.contains(record)
                        && !record.value()
                                .equals(read.computeIfAbsent(record.topic(), site.client::read).get(record.offset())))
                .toList();
    }

    /** The records whose last copy was taken away, and whose offsets were then given to others. */
    List<Acked> displaced() {
        List<Acked> all = site.client.acknowledged;
        return all.stream().filter(taken::contains).filter(record -> all.stream().anyMatch(
                other -> other != record && other.topic() == record.topic() && other.offset() == record.offset()))
                .toList();
    }

    /** The displaced records are about to return, beside the uploads of their successors. Only one side is served. */
    void allowForks() {
        displaced().forEach(this::allowUploadedFork);
    }

    /** The records after the first {@code count} were written under metadata that is undone. They need only exist. */
    void allowSecondHistory(int count) {
        site.client.acknowledged.stream().skip(count).forEach(record -> {
            forked.add(record);
            allowUploadedFork(record);
        });
    }

    private void allowUploadedFork(Acked first) {
        site.client.acknowledged.stream().filter(record -> record.topic() == first.topic()
                && record.topic().isTiered() && record.offset() >= first.offset()).forEach(forked::add);
    }

    /** Whether the cluster's store has a record of a topic. */
    boolean isStored(OperatorErrorTopic topic) {
        Set<String> stored = valuesIn(site.store, OperatorErrorCluster.URL).collect(Collectors.toSet());
        return site.client.acknowledged.stream()
                .anyMatch(each -> each.topic() == topic && stored.contains(each.value()));
    }

    static String describe(List<Acked> records) {
        return records.stream()
                .collect(Collectors.groupingBy(Acked::topic, TreeMap::new, Collectors.summarizingLong(Acked::offset)))
                .entrySet().stream().map(each -> each.getValue().getCount() + " records of " + each.getKey().topic()
                        + " from " + each.getValue().getMin() + " to " + each.getValue().getMax())
                .collect(Collectors.joining(", "));
    }
}
