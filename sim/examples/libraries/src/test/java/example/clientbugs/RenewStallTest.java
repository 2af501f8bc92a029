package example.clientbugs;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A share consumer stops returning records after one {@code commitSync} renews a lock on one broker and accepts a
 * record on another broker.
 */
class RenewStallTest {

    private static final int JOBS = 60;

    private final Set<String> renewed = new TreeSet<>();
    private final Set<String> finished = new TreeSet<>();

    @SimulatedTest(seeds = 3, topics = "jobs")
    void bug(Simulation sim) throws Exception {
        everyJobFinishes(sim, ShareConsumer::commitSync);
    }

    @SimulatedTest(seeds = 3, topics = "jobs")
    void workaroundWithCommitAsync(Simulation sim) throws Exception {
        everyJobFinishes(sim, ShareConsumer::commitAsync);
    }

    private void everyJobFinishes(Simulation sim, Consumer<ShareConsumer<?, ?>> commit) throws Exception {
        Jobs.startAtEarliestOffset(sim);
        sim.process("worker", () -> work(sim, commit));

        sim.feed(JOBS, ofSeconds(15), i -> new ProducerRecord<>("jobs", i % 2, null, "job-" + i));
        sim.runFor(ofSeconds(50));

        assertThat(finished.size()).as("finished jobs").isEqualTo(JOBS);
    }

    /** Jobs from partition 0 take longer, so the worker renews each of their locks once. */
    private void work(Simulation sim, Consumer<ShareConsumer<?, ?>> commit) throws InterruptedException {
        try (var consumer = Jobs.subscribe(sim, Map.of())) {
            while (true) {
                for (var job : consumer.poll(ofMillis(20))) {
                    if (job.partition() == 0 && renewed.add(job.value())) {
                        consumer.acknowledge(job, AcknowledgeType.RENEW);
                    } else {
                        finished.add(job.value());
                        consumer.acknowledge(job, AcknowledgeType.ACCEPT);
                    }
                }
                commit.accept(consumer);
                Thread.sleep(500);
            }
        }
    }
}
