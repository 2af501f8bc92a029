package example.clientbugs;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * While a share consumer renews a long job, it fetches the next record, and fetches that record again when its lock
 * expires. One poll returns both copies, and the next poll throws even though the application acknowledged both.
 */
class LongJobTest {

    private static final long LONG_JOB_MS = 40_000;

    private final Map<String, Long> startTimesMs = new HashMap<>();
    private final Set<String> finished = new TreeSet<>();

    @SimulatedTest(seeds = 1, topics = "jobs", brokers = 1, partitions = 1)
    void bug(Simulation sim) throws Exception {
        everyJobFinishes(sim, 5, 1);
    }

    @SimulatedTest(seeds = 2, topics = "jobs", brokers = 1, partitions = 1)
    void workaroundWithOneRecordPerPoll(Simulation sim) throws Exception {
        everyJobFinishes(sim, 1, 1);
    }

    @SimulatedTest(seeds = 3, topics = "jobs", partitions = 6)
    void workaroundWithSeveralBrokers(Simulation sim) throws Exception {
        everyJobFinishes(sim, 1, 12);
    }

    private void everyJobFinishes(Simulation sim, int maxPollRecords, int shortJobs) throws Exception {
        Jobs.startAtEarliestOffset(sim);
        sim.process("worker", () -> work(sim, maxPollRecords));
        sim.feed(1, ofSeconds(1), i -> new ProducerRecord<>("jobs", "long"));
        sim.awaitUntil(() -> !startTimesMs.isEmpty());

        sim.feed(shortJobs, ofSeconds(1), i -> new ProducerRecord<>("jobs", "key-" + i, "short-" + i));
        sim.awaitConsumed("workers", "jobs");
        sim.runFor(ofSeconds(5));

        assertThat(finished).hasSize(1 + shortJobs);
    }

    private void work(Simulation sim, int maxPollRecords) throws InterruptedException {
        var settings = Map.<String, Object>of("share.acquire.mode", "record_limit", "max.poll.records", maxPollRecords);
        try (var consumer = Jobs.subscribe(sim, settings)) {
            while (true) {
                for (var job : consumer.poll(ofMillis(20))) {
                    consumer.acknowledge(job, tryFinish(job.value()) ? AcknowledgeType.ACCEPT : AcknowledgeType.RENEW);
                }
                Thread.sleep(1000);
            }
        } catch (IllegalStateException e) {
            throw new AssertionError("The consumer threw " + e, e);
        }
    }

    /** Stands in for checking on a job that runs on another thread. */
    private boolean tryFinish(String job) {
        long nowMs = System.currentTimeMillis();
        startTimesMs.putIfAbsent(job, nowMs);
        if (!job.equals("long") || nowMs - startTimesMs.get(job) >= LONG_JOB_MS) {
            finished.add(job);
        }
        return finished.contains(job);
    }
}
