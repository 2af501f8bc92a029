package dev.seedlog.coordinator;

import dev.seedlog.log.PartitionLog;
import dev.seedlog.machine.RecordCodec;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.RecordReader;

/**
 * Starts log loading for the partitions of one internal topic on a shard. All loads share a single read buffer.
 *
 * @param <T> the state machine's record type
 */
final class CoordinatorLoader<T> {

    private final RecordCodec<T> codec;
    private final Codecs codecs;
    private final int loadBytes;
    private final LoadBuffer buffer = new LoadBuffer();

    /**
     * @param loadBytes {@code offsets.load.buffer.size} or {@code transaction.state.log.load.buffer.size}
     */
    CoordinatorLoader(RecordCodec<T> codec, Codecs codecs, int loadBytes) {
        this.codec = codec;
        this.codecs = codecs;
        this.loadBytes = loadBytes;
    }

    /** Starts replaying a log into a target. */
    LogLoad<T> begin(PartitionLog log, LogLoad.Target<T> target) {
        return new LogLoad<>(log, codec, new RecordReader(codecs), buffer, loadBytes, target);
    }
}
