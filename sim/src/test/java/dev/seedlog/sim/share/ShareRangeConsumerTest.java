package dev.seedlog.sim.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.client.range.RangeListener;
import dev.seedlog.client.range.ShareRangeConsumer;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.client.TestClients;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A {@link ShareRangeConsumer} with three leaders, in a group that archives a record after two deliveries. */
class ShareRangeConsumerTest {

    private final WorkQueue queue = WorkQueue.cluster(3, "group.share.delivery.count.limit", "2").create(3).startAt(0);

    @AfterEach
    void close() {
        queue.close();
    }

    @Test
    void aLimitUsesUpNoDeliveryOfOtherRecords() {
        List<String> all = new ArrayList<>();
        for (int partition = 0; partition < 3; partition++) {
            queue.produceTo(partition, 10);
        }
        for (int limit : new int[] {1, 1, 1, 4, 4, 4, 13, 1, 1}) {
            List<String> read = new Reader(limit, true).awaitClosed();
            assertEquals(limit, read.size());
            all.addAll(read);
        }
        assertEquals(30, new TreeSet<>(all).size());
        queue.awaitOffsets("10 lag 0", "10 lag 0", "10 lag 0");
    }

    @Test
    void idleLeadersPassOnTheirTurn() {
        for (int partition = 0; partition < 3; partition++) {
            Reader reader = new Reader(1, true);
            queue.pass(15_000).produceTo(partition, 1);
            assertEquals(List.of("jobs-" + partition + "/0"), reader.awaitClosed());
            assertEquals(List.of(), reader.stalled);
        }
    }

    @Test
    void recordsThatWereNotFlushedComeAgain() {
        queue.produce(3);
        List<String> unflushed = new Reader(Long.MAX_VALUE, false).awaitClosed();
        assertEquals(unflushed, new Reader(3, true).awaitClosed());
    }

    @Test
    void aDeletedTopicIsAStall() {
        Reader reader = new Reader(1, true);
        assertEquals(ErrorCode.NONE, queue.pass(5_000).cluster.call(TopicCalls.delete(WorkQueue.TOPIC)).error());
        queue.pass(30_000);
        assertEquals(List.of("jobs-0"), reader.stalled);
    }

    /** A consumer in a process of its own. */
    private final class Reader implements RangeListener {

        private final List<String> read = new ArrayList<>();
        private final List<String> stalled = new ArrayList<>();
        private final boolean canFlush;
        private ErrorCode acceptError;

        private Reader(long maxRecords, boolean canFlush) {
            this.canFlush = canFlush;
            var settings = new ShareRangeConsumer.Settings(WorkQueue.GROUP, List.of(WorkQueue.TOPIC), maxRecords,
                    Nanos.ofSeconds(10));
            TestClients.start(queue.cluster, "reader", (env, client) -> new ShareRangeConsumer(env, client, settings,
                    new RecordReader(new Codecs(CodecInstances.pureJava())), this));
        }

        private List<String> awaitClosed() {
            queue.cluster.stepUntil("the consumer has closed", () -> acceptError != null);
            assertEquals(ErrorCode.NONE, acceptError);
            return read;
        }

        @Override
        public void onRecord(TopicPartition partition, RecordReader record) {
            read.add(partition + "/" + record.offset());
        }

        @Override
        public boolean flush() {
            return canFlush;
        }

        @Override
        public void onOutOfRange(TopicPartition partition, long position) {
            throw new AssertionError("a member has no position");
        }

        @Override
        public void onTruncated(TopicPartition partition, long offset) {
            throw new AssertionError("a member has no position");
        }

        @Override
        public void onStalled(TopicPartition partition, ErrorCode error) {
            stalled.add(String.valueOf(partition));
        }

        @Override
        public void onFailed(TopicPartition partition, ErrorCode error, String message) {
            throw new AssertionError(partition + ": " + error);
        }

        @Override
        public void onClosed(ErrorCode error) {
            acceptError = error;
        }
    }
}
