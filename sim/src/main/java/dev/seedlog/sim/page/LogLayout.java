package dev.seedlog.sim.page;

import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import java.util.ArrayList;
import java.util.List;

/** Summarizes a log for the timeline viewer: the leader epochs, and the gaps where records were compacted or lost. */
final class LogLayout {

    private final List<List<Long>> epochs = new ArrayList<>();
    private final List<List<Long>> holes = new ArrayList<>();
    private long endOffset;

    /** Each leader epoch with its first offset. */
    List<List<Long>> epochs() {
        return List.copyOf(epochs);
    }

    /** The first offset of each hole from an offset on, and the offset after it. */
    List<List<Long>> holesFrom(long startOffset) {
        return holes.stream().filter(hole -> hole.get(1) > startOffset)
                .map(hole -> hole.get(0) < startOffset ? List.of(startOffset, hole.get(1)) : hole).toList();
    }

    long endOffset() {
        return endOffset;
    }

    /** Adds the next batch. */
    void add(RecordBatch batch) {
        long epoch = batch.partitionLeaderEpoch();
        if (epochs.isEmpty() || epochs.getLast().get(0) != epoch) {
            epochs.add(List.of(epoch, batch.baseOffset()));
        }
        skipTo(batch.baseOffset());
        if (batch.recordCount() < batch.nextOffset() - batch.baseOffset()) {
            addRecords(batch);
            skipTo(batch.nextOffset());
        }
        endOffset = batch.nextOffset();
    }

    /** Extends the log to an offset without records. */
    void skipTo(long offset) {
        if (offset > endOffset) {
            int last = holes.size() - 1;
            boolean isAdjacent = last >= 0 && holes.get(last).get(1) == endOffset;
            holes.add(List.of(isAdjacent ? holes.remove(last).get(0) : endOffset, offset));
            endOffset = offset;
        }
    }

    private void addRecords(RecordBatch compacted) {
        try (Codecs codecs = new Codecs(CodecInstances.pureJava())) {
            RecordReader reader = new RecordReader(codecs, RecordReader.DEFAULT_MAX_DECOMPRESSED_BYTES);
            for (reader.wrap(compacted); reader.next();) {
                skipTo(reader.offset());
                endOffset = reader.offset() + 1;
            }
        }
    }
}
