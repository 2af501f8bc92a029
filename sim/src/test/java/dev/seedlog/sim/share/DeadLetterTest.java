package dev.seedlog.sim.share;

import static dev.seedlog.share.AcknowledgeType.ACCEPT;
import static dev.seedlog.share.AcknowledgeType.REJECT;
import static dev.seedlog.share.AcknowledgeType.RELEASE;
import static dev.seedlog.sim.share.Worker.batch;
import static dev.seedlog.wire.ErrorCode.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.record.HeaderCursor;
import dev.seedlog.sim.driver.TopicSpec;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Dead-letter queues (KIP-1191). */
class DeadLetterTest {

    private static final String LETTERS = "dlq.jobs";
    private static final String METRIC = "kafka.server:type=ShareGroupMetrics,name=DeadLetterQueue";

    @AutoClose
    private WorkQueue q;

    @Test
    void rejectedRecordsAndThoseAtTheLimitAreCopied() {
        q = WorkQueue.simple("errors.deadletterqueue.auto.create.topics.enable", "true",
                "group.share.delivery.count.limit", "2").configure("errors.deadletterqueue.topic.name", LETTERS,
                        "errors.deadletterqueue.copy.record.enable", "true")
                .produce(2, 2);
        Worker a = q.worker("a");
        assertEquals("0-3", a.fetch());
        assertEquals("3#2", a.beginFetch(batch(0, 3, ACCEPT, REJECT, REJECT, RELEASE)).receive());
        assertEquals(NONE, a.release(3, 3));

        q.awaitOffsets("4 lag 0");
        assertEquals(List.of("key-1=1 jobs 0 1 workers 1 Offset rejected by client.",
                "key-2=2 jobs 0 2 workers 1 Offset rejected by client.",
                "key-3=3 jobs 0 3 workers 2 Offset delivery count exceeded the threshold."), letters());
        assertEquals(3, q.leader().metric(METRIC + "RecordCount"));
        assertEquals(2, q.leader().metric(METRIC + "TotalProduceRequestsPerSec"));
    }

    /** Seed 9350012: a controlled shutdown left too few brokers for a new topic. */
    @Test
    void recordsWaitWhileTooFewBrokersAreAvailableToCreateTheTopic() {
        q = WorkQueue.cluster(1, "errors.deadletterqueue.auto.create.topics.enable", "true",
                "default.replication.factor", "2").create(TopicSpec.named(WorkQueue.TOPIC).replicas(1)).startAt(0)
                .configure("errors.deadletterqueue.topic.name", LETTERS).produce(1);
        Worker a = q.worker("a");
        assertEquals("0", a.fetch());
        a.beginFetch(batch(0, 0, REJECT));
        q.pass(5_000);

        q.cluster.createTopic(TopicSpec.named(LETTERS).replicas(1)
                .config("errors.deadletterqueue.group.enable", "true"));

        q.awaitOffsets("1 lag 0");
        assertEquals(1, letters().size());
    }

    /** Seed 771234: the oracle must not rely on its delayed replica comparison, which stops after a difference. */
    @Test
    void theOracleSeesADeadLetterAsSoonAsItIsCommitted() {
        q = WorkQueue.simple("errors.deadletterqueue.auto.create.topics.enable", "true")
                .configure("errors.deadletterqueue.topic.name", LETTERS).produce(1);
        Worker a = q.worker("a");
        assertEquals("0", a.fetch());
        a.beginFetch(batch(0, 0, REJECT));

        q.cluster.stepUntil(() -> q.leader().metric(METRIC + "RecordCount") == 1);
        assertEquals(1, q.cluster.oracle().deadLetters());
    }

    @ParameterizedTest
    @CsvSource({"letters.missing, true", "dlq.jobs, true", "letters.jobs, false"})
    void theGroupGoesOnIfItsTopicIsMissingOrDenied(String name, String isEnabled) {
        q = WorkQueue.simple("errors.deadletterqueue.topic.name.prefix", "letters.")
                .configure("errors.deadletterqueue.topic.name", name).produce(1);
        for (String topic : List.of("dlq.jobs", "letters.jobs")) {
            q.cluster.createTopic(TopicSpec.named(topic).config("errors.deadletterqueue.group.enable", isEnabled));
        }
        Worker a = q.worker("a");
        assertEquals("0", a.fetch());

        assertEquals(NONE, a.reject(0, 0));
        q.awaitOffsets("1 lag 0");
        assertEquals(List.of(0.0, 1.0), List.of(q.leader().metric(METRIC + "RecordCount"),
                q.leader().metric(METRIC + "FailedProduceRequestsPerSec")));
    }

    @Test
    void lettersOutlastAnOutageOfTheirTopicAndARestartOfTheLeader() {
        q = WorkQueue.cluster(3).create(TopicSpec.named(WorkQueue.TOPIC).replicas(1)).startAt(0)
                .configure("errors.deadletterqueue.topic.name", LETTERS).produce(1);
        q.cluster.createTopic(
                TopicSpec.named(LETTERS).replicas(2).config("errors.deadletterqueue.group.enable", "true"));
        q.cluster.node(2).stop();
        Worker a = q.worker("a").with(request -> request.maxWaitMs(20_000));
        assertEquals("0", a.fetch());
        assertEquals(NONE, a.reject(0, 0));
        assertEquals(List.of("0 lag 1"), q.pass(60_000).offsets());

        q.cluster.node(2).start().awaitServing();
        q.cluster.node(1).kill().start().awaitServing();
        assertEquals("", q.pass(1_000).worker("b").with(request -> request.maxWaitMs(20_000)).fetch());
        q.awaitOffsets("1 lag 0");
        assertEquals(Set.of("null=null jobs 0 0 workers 1 Offset rejected by client."), Set.copyOf(letters()));
    }

    @Test
    void aTopicWithSmallBatchesGetsEachLetter() {
        q = WorkQueue.simple().configure("errors.deadletterqueue.topic.name", LETTERS,
                "errors.deadletterqueue.copy.record.enable", "true").produce(20);
        q.cluster.createTopic(TopicSpec.named(LETTERS).config("errors.deadletterqueue.group.enable", "true")
                .config("max.message.bytes", "1000"));
        Worker a = q.worker("a");
        assertEquals("0-19", a.fetch());

        assertEquals(NONE, a.reject(0, 19));
        q.awaitOffsets("20 lag 0");
        assertEquals(IntStream.range(0, 20).mapToObj(offset -> "key-" + offset % 10 + "=" + offset).toList(),
                letters().stream().map(letter -> letter.split(" ")[0]).toList());
    }

    private List<String> letters() {
        return q.read(LETTERS, reader -> {
            StringJoiner text =
                    new StringJoiner(" ").add(WorkQueue.text(reader.key()) + "=" + WorkQueue.text(reader.value()));
            for (HeaderCursor headers = reader.headers(); headers.next();) {
                text.add(WorkQueue.text(headers.value()));
            }
            return text.toString();
        });
    }
}
