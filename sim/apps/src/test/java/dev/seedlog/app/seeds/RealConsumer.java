package dev.seedlog.app.seeds;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.workload.client.ReadingProgram;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.PollRecorder;
import dev.seedlog.sim.workload.plan.ClientPlan;
import dev.seedlog.sim.workload.plan.ConsumerPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** A KafkaConsumer without a group. Now and then it seeks. */
final class RealConsumer extends RealClient implements ReadingProgram {

    private final ConsumerPlan plan;
    private final PollRecorder polls;
    private @Nullable Poller poller;

    RealConsumer(Launcher launcher, Workload workload, ConsumerPlan plan) {
        super(launcher, workload);
        this.plan = plan;
        this.polls = new PollRecorder(recorder);
    }

    @Override
    void run(RandomSource random) throws InterruptedException {
        List<TopicPartition> partitions = new ArrayList<>();
        for (String topic : plan.topics()) {
            for (int i = 0; i < workload.topic(topic).partitions(); i++) {
                if (partitions.isEmpty() || random.nextInt(1_000) < plan.partitionPermille()) {
                    partitions.add(new TopicPartition(topic, i));
                }
            }
        }
        while (true) {
            try (var consumer = new ClientBuilder(workload, plan.client()).consumer(plan.settings())) {
                consumer.assign(partitions);
                poller = new Poller(consumer, recorder, polls, plan.fromEarliest());
                consume(partitions, random);
            }
            died();
            TimeUnit.SECONDS.sleep(1);
        }
    }

    private void consume(List<TopicPartition> partitions, RandomSource random) {
        partitions.forEach(partition -> poller.reset(partition, plan.fromEarliest()));
        // A consumer at the end of the log rarely gets aborted and committed records in one response.
        Interval seeks =
                new Interval(random, plan.settings().readCommitted() ? Nanos.ofSeconds(5) : plan.meanSeekNanos());
        while (!poller.isUnusable()) {
            poller.poll();
            if (seeks.hasElapsed() && !workload.ending()) {
                TopicPartition partition = generateOne(random, partitions);
                if (poller.position(partition) > 0 && random.nextInt(2) == 0) {
                    poller.seek(partition, random.nextInt((int) poller.position(partition)));
                } else {
                    poller.reset(partition, random.nextInt(2) == 0);
                }
            }
        }
    }

    @Override
    public ClientPlan plan() {
        return plan;
    }

    @Override
    public Map<dev.seedlog.base.TopicPartition, Long> positions() {
        return poller == null ? Map.of() : poller.positions();
    }

    @Override
    public void died() {
        polls.crashed();
    }
}
