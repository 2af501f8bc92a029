package dev.seedlog.log;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.DiskDone;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.producer.ProducerStateManager;
import dev.seedlog.log.segment.AbortedTransaction;
import dev.seedlog.log.segment.LogContext;
import dev.seedlog.log.segment.Segment;
import java.util.List;

/** Adapts a {@link LogStorage} to the restricted interface used by the log cleaner. */
final class CompactableStorage implements CompactableLog {

    private final LogStorage storage;
    private final LogState log;

    CompactableStorage(LogStorage storage) {
        this.storage = storage;
        this.log = storage.state;
    }

    @Override
    public LogContext context() {
        return log.context;
    }

    @Override
    public TopicPartition partition() {
        return log.partition;
    }

    @Override
    public String directory() {
        return log.directory;
    }

    @Override
    public LogConfig config() {
        return log.config;
    }

    @Override
    public List<Segment> segments() {
        return log.segments.all();
    }

    @Override
    public int segmentNumberOf(long offset) {
        return Math.max(0, log.segments.floor(offset));
    }

    @Override
    public boolean isInRange(long offset) {
        return offset >= log.offsets.start() && offset <= log.offsets.end();
    }

    @Override
    public long logStartOffset() {
        return log.offsets.start();
    }

    @Override
    public long cleanableEndOffset() {
        return Math.min(log.settledOffset(), log.offsets.recoveryPoint());
    }

    @Override
    public ProducerStateManager producers() {
        return log.producers;
    }

    @Override
    public List<AbortedTransaction> abortedTransactions(long fromOffset, long upperBound) {
        return log.search(() -> storage.reader.abortedTransactions(fromOffset, upperBound));
    }

    @Override
    public void suspect(Segment segment) {
        log.corruption.suspect(segment.baseOffset(), segment.sizeBytes());
    }

    @Override
    public boolean isTruncating() {
        return !storage.isAppendable();
    }

    @Override
    public boolean isClosed() {
        return log.closed;
    }

    @Override
    public boolean isCompacting() {
        return log.compaction != null;
    }

    @Override
    public void beginCompaction(OngoingCompaction compaction) {
        log.compaction = compaction;
    }

    @Override
    public BatchSequence sequenceOf(Segment segment) {
        return new BatchSequence(log, segment);
    }

    @Override
    public void prepareReplacement(List<Segment> replaced, long compactedBelow, DiskDone done) {
        storage.flushes.inventory().prepareReplacement(replaced, compactedBelow, done);
    }

    @Override
    public void checkpoint(DiskDone done) {
        log.context.checkpoints().checkpoint(log.partition, log.checkpointedOffsets(), done);
    }

    @Override
    public void replaceSegments(List<Segment> replaced, Segment compacted, long compactedBelow) {
        int number = log.segments.floor(replaced.get(0).baseOffset());
        Invariant.check(number >= 0 && number + replaced.size() < log.segments.size()
                && log.segments.all().subList(number, number + replaced.size()).equals(replaced),
                "log-cleaning-pinned", log.partition,
                "segments under compaction must remain in the log and must not include the active segment");
        log.segments.replace(number, replaced.size(), compacted);
        log.offsets.advanceCompactedBelow(compactedBelow);
        replaced.forEach(storage.retention::remove);
        storage.flushes.inventory().onReplaced();
    }

    @Override
    public void endCompaction() {
        log.compaction = null;
    }

    @Override
    public void resumeRetention() {
        storage.retention.resume();
    }

    @Override
    public Uuid topicId() {
        return log.topicId;
    }

    @Override
    public boolean isFullyReplicated() {
        return log.isFullyReplicated;
    }
}
