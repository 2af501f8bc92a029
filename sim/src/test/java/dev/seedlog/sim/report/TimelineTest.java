package dev.seedlog.sim.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A violation is explained by the events of its partition and of the nodes with its replicas, on one screen. */
class TimelineTest {

    private final long[] now = {0};
    private final Timeline timeline = new Timeline(() -> now[0], Map.of(1, "node-1", 2, "node-2"));

    private void at(long seconds, String node, String text) {
        now[0] = seconds * 1_000_000_000;
        timeline.add(node, text);
    }

    private Excerpt explain(String subject, long seconds) {
        return explain(subject, "lost", seconds, seconds);
    }

    private Excerpt explain(String subject, String what, long fromSeconds, long seconds) {
        return timeline.explain(List.of(violation(subject, what, fromSeconds, seconds))).get(0);
    }

    private static Violation violation(String subject, String what, long fromSeconds, long seconds) {
        return new Violation("lost-write", subject, what, fromSeconds * 1_000_000_000, seconds * 1_000_000_000,
                List.of());
    }

    private static List<String> texts(Excerpt excerpt) {
        return excerpt.events().stream().map(Event::text).toList();
    }

    @Test
    void omitsOtherPartitionsAndLaterEvents() {
        at(1, "node-1", "Partition a-0: broker 1 becomes leader in epoch 0; log from 0 to 9, high watermark 9");
        at(2, "node-2", "Partition a-1: broker 2 becomes leader in epoch 0; log from 0 to 3, high watermark 3");
        at(3, "node-1", "cannot load log /data/a-0: corrupt");
        at(4, "node-2", "killed");
        at(5, "node-1", "lost its power");
        at(6, "node-1", "link cut with client-1");
        at(7, "node-1", "link cut with node-2");
        at(9, "node-1", "started again");
        assertEquals(List.of("broker 1 becomes leader in epoch 0; log from 0 to 9, high watermark 9",
                "cannot load log /data/a-0: corrupt", "lost its power", "link cut with node-2"),
                texts(explain("a-0", 8)));
    }

    @Test
    void explainsEachPartitionWithoutRepeatingEvents() {
        at(1, "node-1", "Partition a-0: truncated");
        at(1, "node-1", "Partition a-1: truncated");
        at(3, "node-1", "killed");
        at(5, "node-1", "started again");
        List<Excerpt> excerpts = timeline.explain(List.of(violation("a-0", "lost", 4, 4),
                violation("a-0", "more", 4, 4), violation("", "unknown", 4, 4), violation("a-1", "lost", 6, 6)));
        assertEquals(List.of("a-0", "a-1"), excerpts.stream().map(Excerpt::subject).toList());
        assertEquals(List.of("truncated", "killed"), texts(excerpts.get(0)));
        assertEquals(List.of("truncated", "started again"), texts(excerpts.get(1)));
    }

    @Test
    void alwaysShowsWhereAReplicaLostRecords() {
        at(1, "node-1", "Partition a-0: broker 1 becomes leader in epoch 0; log from 0 to 9, high watermark 9");
        for (int i = 2; i < 100; i++) {
            at(i, "node-1", i % 2 == 0 ? "killed" : "started again");
        }
        at(100, "node-1", "Partition a-0: broker 1 becomes leader in epoch 1; log from 0 to 2, high watermark 2");
        for (int i = 101; i < 200; i++) {
            at(i, "node-1", i % 2 == 0 ? "killed" : "started again");
        }
        Excerpt excerpt = explain("a-0", 300);
        assertTrue(texts(excerpt).contains("broker 1 becomes leader in epoch 1; log from 0 to 2, high watermark 2, 7 "
                + "fewer than before"), excerpt.toString());
        assertEquals(40, excerpt.events().size());
        assertEquals(200 - 1 - 40, excerpt.omitted());
    }

    @Test
    void theGenerationsOfAGroupExplainAViolationOfIt() {
        at(1, "node-1", "Group orders-app: generation 0 -> 1, members 2, protocol range (member a joined)");
        at(2, "node-1", "Group other: generation 0 -> 1, members 1, protocol range (member c joined)");
        at(3, "node-1", "Group orders-app: generation 1 -> 2, members 1, protocol range (session of member a expired)");
        assertEquals(List.of("generation 0 -> 1, members 2, protocol range (member a joined)",
                "generation 1 -> 2, members 1, protocol range (session of member a expired)"),
                texts(explain("orders-app", 8)));
    }

    @Test
    void aGroupIsExplainedByItsCoordinatorsAndMembersButNotByReplication() {
        at(1, "node-1", "Partition __consumer_offsets-0: broker 1 becomes leader in epoch 0; log from 0 to 9");
        at(1, "node-2", "Partition __consumer_offsets-0: broker 2 follows leader 1 in epoch 0; log from 0 to 9");
        at(3, "node-1", "Group g: generation 1 assigns reader-1-6806d92d-aa05-4b4d-bf43-c223657108d5 [orders-0]");
        at(4, "node-1", "Partition orders-0: broker 1 becomes leader in epoch 0; log from 0 to 9");
        at(5, "node-1", "Group g: committed offset 5 of orders-0");
        at(6, "node-1", "Group g: committed offset 7 of orders-1");
        at(7, "node-2", "killed");
        at(8, "reader-1", "paused");
        at(8, "reader-2", "paused");
        at(9, "node-1", "lost its power");
        at(10, "node-2", "Partition __consumer_offsets-0: broker 2 becomes leader in epoch 1");
        at(11, "node-1", "started again");
        Excerpt excerpt = explain("orders-0", "group g committed offset 3, and had committed offset 5", 1, 20);
        assertEquals("group g", excerpt.subject());
        assertEquals(List.of("__consumer_offsets-0: broker 1 becomes leader in epoch 0; log from 0 to 9",
                "generation 1 assigns reader-1-6806 [orders-0]", "committed offset 5 of orders-0", "paused",
                "lost its power", "__consumer_offsets-0: broker 2 becomes leader in epoch 1"), texts(excerpt));
    }

    @Test
    void aWrongMarkerIsShownAtTheTimeOfItsTransaction() {
        at(0, "node-1", "Partition a-0: created");
        for (int epoch = 1; epoch < 100; epoch++) {
            at(3 * epoch, "node-2", "Transaction of w: PrepareAbort, producer 7, epoch " + epoch + ", [a-0]");
            at(3 * epoch + 1, "node-1", "Transaction of w: commit marker of producer 7, epoch " + epoch + " in a-0");
            at(3 * epoch + 2, "node-2", "Transaction of other: Ongoing, producer 8, epoch 5, [a-0]");
        }
        List<String> texts = texts(explain("", "a-0 lacks the abort marker of producer 7, epoch 5", 500, 500));
        assertEquals(8, texts.size(), texts.toString());
        assertEquals(List.of("transactional id w: PrepareAbort, producer 7, epoch 5, [a-0]",
                "transactional id w: commit marker of producer 7, epoch 5 in a-0"), texts.subList(6, 8));
    }

    @Test
    void aPartitionIsExplainedByItsSettingsItsAclsAndTheCompactionOfTheOffset() {
        at(1, "node-1", "Topic a: cleanup.policy default -> compact");
        at(2, "node-1", "Topic b: cleanup.policy default -> compact");
        at(3, "node-1", "ACL deleted: allow READ on TOPIC a to User:guest from host *");
        at(4, "node-1", "ACL deleted: allow READ on TOPIC b to User:guest from host *");
        for (int i = 0; i < 10; i++) {
            at(10 + i, "node-1", "Partition a-0: compacted offsets " + 10 * i + " to " + (10 * i + 9));
        }
        assertEquals(List.of("topic a: cleanup.policy default -> compact",
                "ACL deleted: allow READ on TOPIC a to User:guest from host *", "compacted offsets 0 to 9",
                "compacted offsets 40 to 49",
                "compacted offsets 90 to 99"), texts(explain("a-0", "the value at offset 42 is lost", 5, 50)));
    }

    @Test
    void omitsTheLinesOfEveryStartAndRestartsBeforeANodeHasAReplica() {
        at(1, "node-1", "killed");
        at(2, "node-1", "Partition a-0: broker 1 becomes leader in epoch 0");
        at(3, "node-1", "Node 1 of cluster c: [BROKER], log directories [/data]");
        at(4, "node-1", "Memory budget for clients: 1 bytes on each of 1 shard(s)");
        at(5, "node-1", "Serves clients at {PLAINTEXT=node-1:9092}");
        at(6, "node-1", "Denied READ on GROUP g to User:guest from guest (OFFSET_COMMIT of client c)");
        assertEquals(List.of("broker 1 becomes leader in epoch 0"), texts(explain("a-0", 9)));
    }

    @Test
    void aWrongDenialIsExplainedByTheAclsAndTheDenialsOfItsApi() {
        at(1, "node-1", "ACL created: allow WRITE on TOPIC a to User:guest from host *");
        at(2, "node-1", "Credential created: SCRAM-SHA-256 of user other");
        at(3, "node-2", "Metadata: loaded a snapshot up to offset 9, epoch 1");
        at(4, "node-2", "Denied READ on TOPIC a to User:guest from guest (FETCH of client c)");
        at(5, "node-2", "Denied WRITE on TOPIC a to User:guest from guest (PRODUCE of client c)");
        Violation denied = new Violation("denied-wrongly", "PRODUCE was denied", now[0], List.of());
        assertEquals(List.of("ACL created: allow WRITE on TOPIC a to User:guest from host *",
                "__cluster_metadata-0: loaded a snapshot up to offset 9, epoch 1",
                "Denied WRITE on TOPIC a to User:guest from guest (PRODUCE of client c)"),
                texts(timeline.explain(List.of(denied)).get(0)));
    }

    @Test
    void aViolationOfTheQuorumIsExplainedByItsElectionsAndTruncations() {
        at(1, "node-1", "Controller: node 1 was elected in epoch 1");
        at(2, "node-1", "Partition orders-0: broker 1 becomes leader in epoch 0; log from 0 to 9");
        at(3, "node-2", "Partition __cluster_metadata-0: truncated from offset 9 to 7, high watermark 7");
        Excerpt excerpt = explain("", "node-2: invariant quorum-append is broken: why", 9, 9);
        assertEquals("__cluster_metadata-0", excerpt.subject());
        assertEquals(List.of("node 1 was elected in epoch 1", "truncated from offset 9 to 7, high watermark 7"),
                texts(excerpt));
    }

    @Test
    void eventsSinceTheFirstOperationAndRestartsAreKept() {
        at(1, "node-1", "Partition a-0: broker 1 becomes leader in epoch 0; log from 0 to 9");
        at(2, "node-1", "killed");
        for (int i = 3; i < 50; i++) {
            at(i, "node-1", "link cut with node-2 for " + i + " ms");
        }
        at(50, "node-1", "Partition a-0: leader 1 proposes ISR [1] -> [1, 2]");
        for (int i = 51; i < 100; i++) {
            at(i, "node-1", "link cut with node-2 for " + i + " ms");
        }
        List<String> texts = texts(explain("a-0", "lost", 50, 200));
        assertEquals(40, texts.size());
        assertEquals(List.of("killed", "leader 1 proposes ISR [1] -> [1, 2]"), texts.subList(0, 2));
    }

    @Test
    void combinesSimilarEventsWithACount() {
        at(1, "node-1", "lost /data/00000.index");
        at(1, "node-1", "lost /data/00000.timeindex");
        at(1, "node-1", "lost /data/00020.index");
        Excerpt excerpt = explain("", 2);
        assertEquals(List.of("lost /data/00000.index and others"), texts(excerpt));
        assertEquals(3, excerpt.events().get(0).times());
    }
}
