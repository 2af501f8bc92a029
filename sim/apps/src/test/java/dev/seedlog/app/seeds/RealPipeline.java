package dev.seedlog.app.seeds;

import dev.seedlog.client.fetch.FetcherSettings;
import dev.seedlog.client.group.GroupSettings;
import dev.seedlog.client.produce.ProducerBatch;
import dev.seedlog.env.RandomSource;
import dev.seedlog.record.Compression;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.group.MemberRecorder;
import dev.seedlog.sim.workload.history.RecordBytes;
import dev.seedlog.sim.workload.plan.TransactionPlan;
import dev.seedlog.sim.workload.txn.Derivations;
import dev.seedlog.sim.workload.txn.TransactionRecorder;
import dev.seedlog.simworld.SimWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A KafkaConsumer and a KafkaProducer that derive one record from each record of their input, exactly once. */
final class RealPipeline extends RealClient {

    private final TransactionPlan.Pipeline plan;
    private final GroupSettings group;
    private final Derivations derivations;
    private final MemberRecorder member;
    private @Nullable TransactionRecorder history;
    private boolean isInputComplete;
    private boolean isDone;

    RealPipeline(Launcher launcher, Workload workload, TransactionPlan.Pipeline plan,
            Derivations derivations) {
        super(launcher, workload);
        this.plan = plan;
        this.group = plan.settings().group();
        this.derivations = derivations;
        this.member = new MemberRecorder(recorder, group.groupId());
    }

    @Override
    ConnectionWatch watch(SimWorld world) {
        return new HeartbeatWatch(world, member);
    }

    @Override
    void run(RandomSource random) throws InterruptedException {
        FetcherSettings fetching = plan.settings().fetching();
        while (true) {
            try (var transactions = new RecordedTransactions(workload, plan, plan.settings().sending());
                    var consumer = new ClientBuilder(workload, plan.client()).inGroup(group).consumer(fetching)) {
                history = transactions.history();
                RecordedSubscription subscription = new RecordedSubscription(consumer, recorder, member, group);
                consumer.subscribe(List.of(plan.input()), subscription);
                Poller poller = subscription.poller();
                while (!transactions.isStopped() && !poller.isUnusable()) {
                    ConsumerRecords<byte[], byte[]> records = poller.poll();
                    isDone &= records.isEmpty() && subscription.hasJoined();
                    if (!records.isEmpty()) {
                        transform(records, consumer, poller, transactions);
                    } else if (isInputComplete && !isDone && subscription.hasJoined()) {
                        isDone = isAtEnd(consumer.assignment(), poller);
                    }
                }
            }
            died();
            TimeUnit.SECONDS.sleep(1);
        }
    }

    private void transform(ConsumerRecords<byte[], byte[]> records, KafkaConsumer<byte[], byte[]> consumer,
            Poller poller, RecordedTransactions transactions) throws InterruptedException {
        List<ProducerBatch> outputs = new ArrayList<>();
        records.forEach(record -> outputs.add(derive(transactions.nextValue(), RecordBytes.decode(record.value()))));
        Map<TopicPartition, OffsetAndMetadata> offsets = new LinkedHashMap<>();
        Map<Long, List<Long>> ranges = new TreeMap<>();
        for (TopicPartition partition : records.partitions()) {
            List<ConsumerRecord<byte[], byte[]>> read = records.records(partition);
            offsets.put(partition, Poller.nextOffset(read));
            ranges.put((long) poller.keyOf(partition), List.of(read.get(0).offset(), poller.position(partition)));
        }
        boolean isCommitted = transactions.run(outputs, () -> {
            transactions.history().consuming(group.groupId(), ranges);
            transactions.producer().sendOffsetsToTransaction(offsets, consumer.groupMetadata());
            return true;
        });
        if (!isCommitted) {
            records.partitions().forEach(each -> poller.seek(each, records.records(each).get(0).offset()));
        }
    }

    private ProducerBatch derive(long value, long source) {
        derivations.derived(value, source);
        int partition = Math.floorMod(source, workload.topic(plan.output()).partitions());
        return new ProducerBatch(new dev.seedlog.base.TopicPartition(plan.output(), partition), Compression.NONE, 0,
                List.of(RecordBytes.encode(value, RecordBytes.MIN_BYTES)));
    }

    /** An open transaction may hide input, so this compares with the high watermarks. */
    private boolean isAtEnd(Set<TopicPartition> partitions, Poller poller) {
        try (var uncommitted = new ClientBuilder(workload, plan.client()).set("isolation.level", "read_uncommitted")
                .consumer(plan.settings().fetching())) {
            return uncommitted.endOffsets(partitions, Duration.ofSeconds(5)).entrySet().stream()
                    .allMatch(end -> poller.position(end.getKey()) >= end.getValue());
        } catch (TimeoutException stillUnknown) {
            return false;
        }
    }

    @Override
    public @Nullable String unfinished() {
        isInputComplete = true;
        return isDone ? null : plan.id() + " has not consumed its input";
    }

    @Override
    public void died() {
        isDone = false;
        member.polls().crashed();
        if (history != null) {
            history.ended(true);
        }
    }
}
