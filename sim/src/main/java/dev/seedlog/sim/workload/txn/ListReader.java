package dev.seedlog.sim.workload.txn;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.ClientChannel;
import dev.seedlog.client.fetch.FetchListener;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.workload.history.RecordBytes;
import dev.seedlog.sim.workload.history.Recorder;
import java.util.List;
import java.util.TreeMap;

/** Reads the committed records of partitions for the list-append workload, which treats each partition as a list. */
final class ListReader implements FetchListener {

    /** The size of a record that is no element. It shows how far its transaction must read a list. */
    static final int PROBE_BYTES = RecordBytes.MIN_BYTES + 1;

    private final Recorder recorder;
    private final TreeMap<TopicPartition, TreeMap<Long, Long>> valuesByOffset = new TreeMap<>();
    private final TreeMap<TopicPartition, Long> positions = new TreeMap<>();

    ListReader(Recorder recorder) {
        this.recorder = recorder;
    }

    /** Whether a record with a value of this size is an element of a list. */
    static boolean isElement(int sizeBytes) {
        return sizeBytes != PROBE_BYTES;
    }

    /** Whether all committed records before an offset are known. */
    boolean knows(TopicPartition partition, long endOffset) {
        return positions.getOrDefault(partition, 0L) >= endOffset;
    }

    /** The committed elements before an offset. */
    List<Long> read(TopicPartition partition, long endOffset) {
        return List.copyOf(values(partition).headMap(endOffset).values());
    }

    private TreeMap<Long, Long> values(TopicPartition partition) {
        return valuesByOffset.computeIfAbsent(partition, unseen -> new TreeMap<>());
    }

    private void forgetFrom(TopicPartition partition, long offset) {
        values(partition).tailMap(offset).clear();
        positions.put(partition, offset);
    }

    @Override
    public void onRecord(TopicPartition partition, RecordReader record) {
        if (isElement(record.valueLength())) {
            values(partition).put(record.offset(), RecordBytes.decode(record));
        }
    }

    @Override
    public void onFetched(TopicPartition partition, ClientChannel channel, long position, long nextPosition,
            long highWatermark) {
        positions.put(partition, nextPosition);
    }

    @Override
    public void onPosition(TopicPartition partition, ClientChannel channel, long position) {
        forgetFrom(partition, position);
    }

    @Override
    public void onOutOfRange(TopicPartition partition, ClientChannel channel, long position) {
        forgetFrom(partition, 0);
    }

    @Override
    public void onTruncated(TopicPartition partition, ClientChannel channel, long position, long next) {
        forgetFrom(partition, next);
    }

    @Override
    public void onCorrupt(TopicPartition partition, long position, String what) {
        recorder.corrupt(partition, position, what);
    }
}
