package dev.seedlog.app.seeds;

import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.plan.WorkerPlan;
import dev.seedlog.sim.workload.queue.ShareRecorder;
import dev.seedlog.sim.workload.queue.WorkerBehavior;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.GroupMaxSizeReachedException;

/** A KafkaShareConsumer that acknowledges each record by itself, leaves, and joins again. */
final class RealWorker extends RealClient {

    private static final Duration POLL_TIMEOUT = Duration.ofMillis(300);

    private final WorkerPlan plan;
    private final ShareRecorder recording;

    RealWorker(Launcher launcher, Workload workload, WorkerPlan plan) {
        super(launcher, workload);
        this.plan = plan;
        this.recording = new ShareRecorder(recorder, plan.settings());
    }

    @Override
    ConnectionWatch watch(SimWorld world) {
        return new ShareRequestWatch(world, workload, plan, recording);
    }

    @Override
    void run(RandomSource random) throws InterruptedException {
        WorkerBehavior habits = new WorkerBehavior(workload, plan, random);
        while (true) {
            if (!workload.isPaused(plan.groupId())) {
                live(habits, new Interval(random, plan.meanLifeNanos()));
            }
            TimeUnit.SECONDS.sleep(1);
        }
    }

    private void live(WorkerBehavior habits, Interval life) throws InterruptedException {
        try (var consumer = new ClientBuilder(workload, plan.client()).shareConsumer(plan.settings())) {
            consumer.subscribe(plan.topics());
            while ((workload.ending() || !life.hasElapsed()) && !workload.isPaused(plan.groupId())) {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL_TIMEOUT);
                if (!records.isEmpty()) {
                    TimeUnit.NANOSECONDS.sleep(habits.nextRoundNanos());
                }
                for (ConsumerRecord<byte[], byte[]> record : records) {
                    long value = KafkaTypes.valueOf(record);
                    consumer.acknowledge(record, AcknowledgeType.valueOf(habits.decide(value).name()));
                }
                if (hasDuplicates(records)) {
                    return;
                }
                if (habits.random().nextInt(2) == 0) {
                    consumer.commitAsync();
                }
            }
        } catch (GroupMaxSizeReachedException e) {
            if (!recorder.isGroupFull(plan.groupId(), ErrorCode.GROUP_MAX_SIZE_REACHED)) {
                throw e;
            }
        } catch (KafkaException e) {
            // The watch checks corrupt batches.
            if (!(e + " " + e.getCause()).matches("(?is).*corrupt.*")) {
                throw e;
            }
        }
    }

    /**
     * Kafka's 4.4 client can return two deliveries of a record in one poll, if the record's lock or connection ended
     * while another record was being renewed. It accepts an acknowledgement only for the first delivery, and the next
     * poll then throws, so the worker has to replace its consumer. The watch checks that both deliveries were
     * legitimate.
     */
    private static boolean hasDuplicates(ConsumerRecords<byte[], byte[]> records) {
        return records.partitions().stream().map(records::records)
                .anyMatch(each -> each.stream().map(ConsumerRecord::offset).distinct().count() < each.size());
    }

    @Override
    public void died() {
        recording.end();
    }
}
