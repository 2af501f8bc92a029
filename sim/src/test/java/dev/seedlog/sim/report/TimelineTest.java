package dev.seedlog.sim.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.event.AccessEvent;
import dev.seedlog.env.event.CoordinatorEvent;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.LogEvent;
import dev.seedlog.env.event.LogExtent;
import dev.seedlog.env.event.PartitionEvent;
import dev.seedlog.env.event.QuorumEvent;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metadata.change.MetadataChange;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.simworld.engine.HostEvent;
import dev.seedlog.txn.TransactionState;
import dev.seedlog.wire.Api;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/** A violation is explained by the events of its subject and of the nodes that served it, on one screen. */
class TimelineTest {

    private static final long SECOND = 1_000_000_000;
    private static final TopicPartition A0 = new TopicPartition("a", 0);
    private static final TopicPartition A1 = new TopicPartition("a", 1);
    private static final TopicPartition OFFSETS = new TopicPartition("__consumer_offsets", 0);
    private static final Subject GROUP = Subject.group("g");
    private static final Event KILLED = new HostEvent.Killed();
    private static final Event STARTED = new HostEvent.Started();
    private static final String LEADS = "became leader: epoch 0, log from 0 to 9, high watermark 9";

    private final Timeline timeline = new Timeline(Map.of(1, "node-1", 2, "node-2"));

    /** An event whose log line cannot be made. */
    record WaitedLong(TopicPartition partition, int leaderId, long waitMs, String reason) implements PartitionEvent {
        @Override
        public void log(Logger to) {
            throw new AssertionError("a report has asked for a log line");
        }
    }

    private void at(long seconds, String node, Event event) {
        timeline.add(new TimedEvent(seconds * SECOND, node, event));
    }

    private static Event leads(TopicPartition partition, long endOffset) {
        return new ReplicaEvent.BecameLeader(partition, 1, 0, new LogExtent(0, endOffset, endOffset));
    }

    private static Event cutFrom(String peer, long durationMs) {
        return new HostEvent.LinkFault(HostEvent.LinkFault.Effect.CUT_WITH, List.of(peer), durationMs);
    }

    private static Event denied(Api api, AclOperation operation) {
        return new AccessEvent.Denied(api, operation, "TOPIC a", "guest");
    }

    private static Violation violation(Scope scope, long fromSeconds, long seconds) {
        return new Violation("lost-write", scope, "words that name a-1", fromSeconds * SECOND, seconds * SECOND,
                List.of());
    }

    private Excerpt explain(Scope scope, long fromSeconds, long seconds) {
        return timeline.explain(List.of(violation(scope, fromSeconds, seconds))).get(0);
    }

    private static List<String> texts(Excerpt excerpt) {
        return excerpt.events().stream().map(Line::text).toList();
    }

    @Test
    void theWordsComeFromTheRecordAndNotFromItsLogLine() {
        at(1, "node-1", new WaitedLong(A0, 2, 300, "no response"));

        assertEquals(List.of("waited long: leader 2, wait 300 ms (no response)"), texts(explain(Scope.of(A0), 2, 2)));
    }

    @Test
    void omitsOtherPartitionsLaterEventsAndRestartsBeforeANodeHasAReplica() {
        at(0, "node-1", KILLED);
        at(1, "node-1", leads(A0, 9));
        at(2, "node-2", leads(A1, 3));
        at(3, "node-1", new HostEvent.FileChanged("/data/a-0/0.log", "is lost"));
        at(3, "node-1", new HostEvent.FileChanged("/data/a-1/0.log", "is lost"));
        at(4, "node-2", KILLED);
        at(4, "node-1", denied(Api.FETCH, AclOperation.READ));
        at(5, "node-1", new HostEvent.LostPower());
        at(6, "node-1", cutFrom("client-1", 0));
        at(7, "node-1", cutFrom("node-2", 0));
        at(9, "node-1", STARTED);

        assertEquals(List.of(LEADS, "/data/a-0/0.log is lost", "lost power", "link cut with node-2"),
                texts(explain(Scope.of(A0), 8, 8)));
    }

    @Test
    void explainsEachPartitionWithoutRepeatingEvents() {
        at(1, "node-1", leads(A0, 9));
        at(1, "node-1", leads(A1, 9));
        at(3, "node-1", KILLED);
        at(5, "node-1", STARTED);

        List<Excerpt> excerpts = timeline.explain(List.of(violation(Scope.of(A0), 4, 4), violation(Scope.of(A0), 4, 4),
                violation(Scope.CLUSTER, 4, 4), violation(Scope.of(A1), 6, 6)));

        assertEquals(List.of("a-0", "a-1"), excerpts.stream().map(Excerpt::subject).toList());
        assertEquals(List.of(LEADS, "killed"), texts(excerpts.get(0)));
        assertEquals(List.of(LEADS, "started"), texts(excerpts.get(1)));
    }

    @Test
    void alwaysShowsWhereAReplicaLostRecords() {
        at(1, "node-1", leads(A0, 9));
        for (int i = 2; i < 200; i++) {
            at(i, "node-1", i == 100 ? leads(A0, 2) : i % 2 == 0 ? KILLED : STARTED);
        }

        Excerpt excerpt = explain(Scope.of(A0), 300, 300);

        assertTrue(texts(excerpt).contains(LEADS.replace('9', '2') + " (log shorter by 7)"), excerpt.toString());
        assertEquals(40, excerpt.events().size());
        assertEquals(200 - 1 - 40, excerpt.omitted());
    }

    @Test
    void aGroupIsExplainedByItsCoordinatorsAndMembersButNotByReplication() {
        at(1, "node-1", leads(OFFSETS, 9));
        at(1, "node-2", new ReplicaEvent.BecameFollower(OFFSETS, 2, 1, 0, new LogExtent(0, 9, 9)));
        at(2, "node-1", new CoordinatorEvent.Rebalanced(GROUP, 1, 1, "range", "a member joined"));
        at(2, "node-1", new CoordinatorEvent.Rebalanced(Subject.group("other"), 1, 1, "range", "a member joined"));
        at(3, "node-1", new RecordEvent.Assigned(GROUP, 1, List.of(
                new RecordEvent.Assigned.Share("reader-1-6806d92d-aa05-4b4d-bf43-c223657108d5", "reader-1", "[a-0]"))));
        at(4, "node-1", leads(A0, 9));
        at(5, "node-1", new RecordEvent.OffsetCommitted(GROUP, A0, 5, null));
        at(6, "node-1", new RecordEvent.OffsetCommitted(GROUP, A1, 7, null));
        at(7, "node-2", KILLED);
        at(8, "reader-1", new HostEvent.Paused());
        at(8, "reader-2", new HostEvent.Paused());
        at(9, "node-1", new HostEvent.LostPower());
        at(10, "node-2", leads(OFFSETS, 9));
        at(11, "node-1", STARTED);

        Excerpt excerpt = explain(Scope.of(Subject.of(A0), GROUP), 1, 20);

        assertEquals("group g", excerpt.subject());
        assertEquals(List.of(OFFSETS + ": " + LEADS,
                "rebalanced: generation 1, members 1, protocol range (a member joined)",
                "generation 1 assigns reader-1-6806 [a-0]", "committed offset 5 of a-0", "paused", "lost power",
                OFFSETS + ": " + LEADS), texts(excerpt));
    }

    @Test
    void aConsumerGroupShowsItsOwnersByTheirClients() {
        String id = "kQ3vX_b1Tm2-0aZr8LwYcg";
        at(1, "node-1", new CoordinatorEvent.Converted(GROUP, "consumer", 1));
        at(2, "node-1", new CoordinatorEvent.TargetAssigned(GROUP, 2, 1, "uniform", "member " + id + " joined"));
        at(3, "node-1", new CoordinatorEvent.MemberAssigned(GROUP, id, 2, "a-0", "a-1"));
        at(4, "node-1", new RecordEvent.MemberEpoch(GROUP, id, "reader-1", 2));
        at(5, "node-1", new CoordinatorEvent.MemberAssigned(GROUP, id, -2, "a-0", ""));
        at(6, "node-1", new CoordinatorEvent.MemberAssigned(GROUP, id, -1, "", ""));

        assertEquals(List.of("converted to the consumer protocol",
                "target assigned: epoch 2, members 1, assignor uniform (member reader-1-kQ3v joined)",
                "reader-1-kQ3v has epoch 2, owns [a-0], must revoke [a-1]", "stored epoch 2 of reader-1-kQ3v",
                "reader-1-kQ3v is away, owns [a-0]", "reader-1-kQ3v is removed"),
                texts(explain(Scope.of(GROUP), 1, 20)));
    }

    @Test
    void aWrongMarkerIsShownAtTheTimeOfItsTransaction() {
        Subject writer = Subject.transaction("w");
        for (short epoch = 1; epoch < 100; epoch++) {
            Subject producer = Subject.producer(7, epoch);
            at(3 * epoch, "node-2",
                    new RecordEvent.Transition(writer, TransactionState.PREPARE_ABORT, producer, List.of(A0)));
            at(3 * epoch + 1, "node-1", new RecordEvent.Marker(writer, true, producer, A0, epoch));
            at(3 * epoch + 2, "node-2",
                    new RecordEvent.Transition(Subject.transaction("other"), TransactionState.ONGOING,
                            Subject.producer(8, (short) 5), List.of(A0)));
        }

        List<String> texts = texts(explain(Scope.of(Subject.of(A0), Subject.producer(7, (short) 5)), 500, 500));

        assertEquals(List.of("transactional id w: PrepareAbort, producer id 7, epoch 5, [a-0]",
                "transactional id w: commit marker of producer id 7, epoch 5 in a-0 at offset 5"),
                texts.subList(5, texts.size()));
    }

    @Test
    void aPartitionIsExplainedByItsSettingsItsAclsAndTheDeletionOfTheOffset() {
        for (String topic : List.of("a", "b")) {
            at(1, "node-1", new MetadataChange.OfSetting(Subject.topic(topic), "", "retention.ms", "default", "100"));
            at(1, "node-2", new MetadataChange.OfPermission(Subject.ACLS, topic, "ACL of " + topic + " deleted"));
        }
        for (int i = 0; i < 10; i++) {
            at(10 + i, "node-1", new LogEvent.DeletedByAge(A0, 10 * i, 10 * i + 9, 100, 70));
        }

        String deleted = "deleted by age: first offset %d, last offset %d, retention 100 ms, age 70 ms";
        assertEquals(List.of("topic a: retention.ms default -> 100", "ACL of a deleted", deleted.formatted(0, 9),
                deleted.formatted(40, 49), deleted.formatted(90, 99)), texts(explain(Scope.of(A0).at(42), 5, 50)));
    }

    @Test
    void aWrongDenialIsExplainedByTheAclsAndTheDenialsOfItsApi() {
        at(1, "node-1", new MetadataChange.OfPermission(Subject.ACLS, "a", "ACL created"));
        at(2, "node-1", new MetadataChange.OfPermission(Subject.CREDENTIALS, "", "Credential created"));
        at(3, "node-2", new QuorumEvent.LoadedSnapshot(9, 1));
        at(4, "node-2", denied(Api.FETCH, AclOperation.READ));
        at(5, "node-2", denied(Api.PRODUCE, AclOperation.WRITE));

        assertEquals(List.of("ACL created", "__cluster_metadata-0: loaded snapshot: end offset 9, epoch 1",
                "denied: api PRODUCE, operation WRITE, resource TOPIC a, user guest"),
                texts(explain(Scope.of(Subject.ACLS, Subject.api(Api.PRODUCE)), 5, 5)));
    }

    @Test
    void aViolationOfTheQuorumIsExplainedByItsElectionsAndTruncations() {
        at(1, "node-1", new QuorumEvent.Elected(1, 1));
        at(2, "node-1", leads(A0, 9));
        at(3, "node-2", new LogEvent.Truncated(new TopicPartition("__cluster_metadata", 0), 9, 7, 7));

        assertEquals(List.of("elected: leader 1, epoch 1", "truncated: from offset 9, to offset 7, high watermark 7"),
                texts(explain(Scope.of(Subject.METADATA_LOG), 9, 9)));
    }

    @Test
    void theExitOfANodeIsExplainedByAllThatItDid() {
        at(1, "node-1", leads(A0, 9));
        at(1, "node-2", leads(A1, 9));
        at(2, "node-1", new HostEvent.Exited(5, "no disk"));

        assertEquals(List.of("a-0: " + LEADS, "exited: status 5 (no disk)"),
                texts(explain(Scope.of(Subject.node("node-1")), 2, 2)));
    }

    @Test
    void eventsSinceTheFirstOperationAndRestartsAreKept() {
        at(1, "node-1", leads(A0, 9));
        at(2, "node-1", KILLED);
        for (int i = 3; i < 100; i++) {
            at(i, "node-1", i == 50 ? new ReplicaEvent.StayedLeader(A0, 1, 1) : cutFrom("node-2", i));
        }

        List<String> texts = texts(explain(Scope.of(A0), 50, 200));

        assertEquals(40, texts.size());
        assertEquals(List.of("killed", "stayed leader: epoch 1"), texts.subList(0, 2));
    }

    @Test
    void combinesSimilarEventsWithACount() {
        for (String name : List.of("0.index", "0.timeindex", "20.index")) {
            at(1, "node-1", new HostEvent.FileChanged("/data/" + name, "is lost"));
        }

        assertEquals(List.of(new Line(SECOND, "node-1", "/data/0.index is lost, and others", 3)),
                explain(Scope.CLUSTER, 2, 2).events());
    }
}
