package dev.seedlog.sim.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.sim.sweep.OperatorErrorCase.Past;
import dev.seedlog.sim.sweep.OperatorErrorClient.Acked;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs one operator error. Each node takes a turn as leader during the error, and again after the error is undone. The
 * records must exist after each turn, and be served after each turn that follows the undo. The operator applies a
 * remedy only if a message names it.
 */
final class OperatorErrorRun {
    private static final Duration RETENTION = Duration.ofHours(1);
    /** The first records are older than the retention. */
    private static final long EXPIRED_BELOW = 7;
    private static final long DELETED_BELOW = 17;

    private final OperatorErrorCase tried;
    private final OperatorErrorCluster site = new OperatorErrorCluster(1);
    private final OperatorErrorChecker checker = new OperatorErrorChecker(site);
    private final Set<String> outcome = new LinkedHashSet<>();
    private final OperatorError operatorError;

    private OperatorErrorRun(OperatorErrorCase tried) {
        this.tried = tried;
        createTopics();
        operatorError = new OperatorError(tried, site, checker, site.backUp());
        if (tried.past() == Past.SILENCE) {
            site.runPeriodicTasks();
            return;
        }
        write(Duration.ZERO);
        Stream.of(OperatorErrorTopic.values()).forEach(this::addPast);
        site.setTiering(true);
        write(Duration.ZERO);
    }

    /**
     * Returns the outcome of a case in a few words.
     *
     * @throws AssertionError if the cluster breaks the guarantee
     */
    static String outcomeOf(OperatorErrorCase tried) {
        return new OperatorErrorRun(tried).run();
    }

    private void createTopics() {
        site.cluster.start();
        int firstId = tried.past() == Past.REASSIGNMENT ? 2 : 1;
        for (OperatorErrorTopic topic : OperatorErrorTopic.values()) {
            site.cluster
                    .createTopic(topic.spec(IntStream.rangeClosed(firstId, topic.isSingle() ? firstId : 3).toArray()));
        }
        if (tried.past() != Past.TIERING_ON) {
            site.setTiering(true);
        }
        write(RETENTION.multipliedBy(2));
        if (tried.past() == Past.TIERING_OFF_AND_ON) {
            checker.allowDeletion(record -> record.topic().isTiered());
            site.setTiering(false);
        }
        write(Duration.ZERO);
    }

    private void write(Duration age) {
        site.client.write(age);
        site.runPeriodicTasks();
    }

    private void addPast(OperatorErrorTopic topic) {
        if (tried.past() == Past.REASSIGNMENT) {
            List<Integer> replicas = topic.isSingle() ? List.of(1) : List.of(1, 2);
            assertTrue(site.call(PlacementCalls.reassign(topic.partition(), replicas)));
            site.cluster.awaitIsr(topic.topic(), 0, replicas);
        } else if (tried.past() == Past.RETENTION && topic != OperatorErrorTopic.COMPACTED) {
            checker.allowDeletion(record -> record.topic() == topic && record.offset() < EXPIRED_BELOW);
            assertTrue(site.call(ConfigCalls.alterTopic(topic.topic(),
                    Map.of("retention.ms", String.valueOf(RETENTION.toMillis())))));
        } else if (tried.past() == Past.DELETE_RECORDS && topic != OperatorErrorTopic.COMPACTED) {
            checker.allowDeletion(record -> record.topic() == topic && record.offset() < DELETED_BELOW);
            assertTrue(site.call(RecordCalls.deleteBefore(topic.partition(), DELETED_BELOW)));
        }
    }

    private String run() {
        assertTrue(checker.isStored(OperatorErrorTopic.TIERED), "records are uploaded before the operator error");
        int ackedBefore = site.client.acknowledged.size();
        operatorError.make();
        site.client.write(Duration.ZERO);
        site.leadInTurn(checker::checkExistence);
        outcome.add(reaction());
        checkOffsets();
        if (tried.revivesFormerAssignment()) {
            outcome.add("reuses offsets");
            checker.allowSecondHistory(ackedBefore);
        }
        checker.allowDeletion(record -> record.topic() == OperatorErrorTopic.DOOMED);
        site.call(TopicCalls.delete(OperatorErrorTopic.DOOMED.topic()));

        operatorError.undo();
        site.runPeriodicTasks();
        checkService();
        site.leadInTurn(this::checkService);
        assertTrue(
                site.client.stateOf(OperatorErrorTopic.DOOMED) != null
                        || site.soon(() -> !checker.isStored(OperatorErrorTopic.DOOMED)),
                "the records of the deleted topic leave the store");
        return String.join(", ", outcome);
    }

    /** Only a confirmed loss, or an earlier copy of all replicas of a log, lets a partition reuse offsets. */
    private void checkOffsets() {
        List<Acked> displaced = checker.displaced();
        if (displaced.isEmpty()) {
            return;
        }
        outcome.add("reuses offsets");
        if (tried.mistake() != OperatorErrorCase.Mistake.LOST) {
            assertEquals(OperatorErrorCase.Mistake.EARLIER_COPY, tried.mistake(),
                    "others have got the offsets of " + OperatorErrorChecker.describe(displaced));
            checker.allowForks();
        }
    }

    private String reaction() {
        if (site.serving().size() < site.cluster.nodes().size()) {
            return "does not start";
        }
        return !unwritable().isEmpty() ? "partitions wait" : site.messages().isEmpty() ? "continues" : "alerts";
    }

    private List<OperatorErrorTopic> unwritable() {
        return Stream.of(OperatorErrorTopic.values())
                .filter(topic -> topic != OperatorErrorTopic.DOOMED
                        && !site.client.produce(topic, Duration.ZERO, false))
                .toList();
    }

    private void checkService() {
        applyIfNamed("run 'mv ", "`mv`", site::moveLogsBack);
        applyIfNamed("copy (its|their) objects", "objects are copied back", operatorError::copyObjectsBack);
        applyIfNamed("seedlog recover", "`recover`", () -> {
            site.stop(site.cluster.nodes());
            site.recover(site.backUp().metadata());
            site.start();
        });
        applyIfNamed("seedlog tier adopt", "`tier adopt`", site::adopt);
        checker.checkExistence();
        assertTrue(site.soon(() -> checker.unserved().isEmpty()),
                () -> "no consumer gets " + OperatorErrorChecker.describe(checker.unserved()) + "; the nodes say "
                        + site.messages());
        assertTrue(site.soon(() -> unwritable().isEmpty()),
                () -> "no producer can write to " + unwritable() + "; the nodes say " + site.messages());
        assertEquals(site.cluster.nodes(), site.serving(), () -> "the nodes say " + site.messages());
    }

    private void applyIfNamed(String pattern, String name, Runnable remedy) {
        if (site.messages().stream().anyMatch(Pattern.compile(pattern).asPredicate())) {
            outcome.add(name);
            remedy.run();
            site.runPeriodicTasks();
        }
    }
}
