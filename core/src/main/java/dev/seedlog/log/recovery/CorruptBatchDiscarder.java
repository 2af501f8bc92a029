package dev.seedlog.log.recovery;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.event.RepairEvent;
import dev.seedlog.env.event.Subject;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.CorruptionMarker;
import dev.seedlog.log.integrity.Inventory;
import dev.seedlog.log.segment.CorruptRange;
import dev.seedlog.log.segment.Segment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Discards a replica's corrupt batches at an operator's request, while the broker is stopped. The discarded offsets are
 * recorded as a legitimate gap, so the replica is considered intact again and other replicas can fetch from it.
 *
 * <p>A segment is replaced only after its corrupt bytes have been durably quarantined and the log's segment inventory
 * file records the offset gap as legitimate. Each segment is replaced atomically, so a crash leaves it either unchanged
 * or fully rewritten.
 */
public final class CorruptBatchDiscarder {

    private final TopicPartition partition;
    private final StoppedLog log;
    private final List<SegmentRewriter> excisions = new ArrayList<>();
    private final List<String> remaining = new ArrayList<>();
    private final List<DiskFile> written = new ArrayList<>();
    private final ArrayDeque<Consumer<DiskDone>> steps = new ArrayDeque<>();

    /**
     * Locates the corrupt ranges in a partition's log without modifying any files.
     *
     * @throws CorruptFileException if the log must be recovered first
     */
    public CorruptBatchDiscarder(ShardEnv env, String logDirectory, TopicPartition partition) {
        this.partition = partition;
        log = new StoppedLog(env, logDirectory, partition);
        if (log.isSwapping()) {
            throw new CorruptFileException(log.directory(), "a compaction is incomplete; start and stop the broker");
        }
        log.findCorruption();
        log.contents.segments().all().forEach(this::examine);
        log.markers.stream().filter(marker -> marker.kind() == CorruptionMarker.Kind.MISSING)
                .forEach(marker -> remaining
                        .add("The records from offset " + marker.offset() + " to the next segment are missing."));
    }

    private void examine(Segment segment) {
        List<CorruptRange> ranges = new ArrayList<>(segment.corruption().ranges());
        // Only a following batch reveals a range's end offset. Discarding a range without one would reuse offsets.
        if (ranges.removeIf(range -> range.endPosition() == segment.sizeBytes() && hasNoBatchAfter(segment))) {
            remaining.add("The last batch of the log is corrupt. It can be discarded once another batch follows it."
                    + " Produce that batch with enable.idempotence=false.");
        }
        if (!ranges.isEmpty()) {
            excisions.add(new SegmentRewriter(log, segment, ranges));
        }
    }

    private boolean hasNoBatchAfter(Segment segment) {
        return log.contents.segments().all().stream()
                .noneMatch(other -> other.baseOffset() > segment.baseOffset() && other.sizeBytes() > 0);
    }

    /** The ranges that {@link #execute} removes, in ascending order. */
    public List<CorruptRange> ranges() {
        return excisions.stream().flatMap(excision -> excision.ranges().stream()).toList();
    }

    /** Describes each problem that {@link #execute} will not fix, for display to the operator. */
    public List<String> remaining() {
        return remaining;
    }

    /**
     * Removes the {@link #ranges}, which must not be empty. The broker must be stopped.
     *
     * @return the file name suffix of the quarantined data
     */
    public String execute(DiskDone done) {
        String ending = log.context.newStrayEnding(log.directory(), "discarded");
        excisions.forEach(excision -> excision.prepare(ending, written));
        written.forEach(file -> steps.add(next -> file.flush((generation, end, failure) -> next.onDone(failure))));
        steps.add(this::flushDirectory);
        if (log.inventory != null) {
            List<Long> baseOffsets = excisions.stream().map(excision -> excision.segment().baseOffset()).toList();
            long endOffset = ranges().getLast().endOffset();
            Inventory inventory = log.inventory.withGaps(endOffset, baseOffsets);
            steps.add(next -> inventory.write(log.context.disk(), log.directory(), next));
        }
        steps.add(next -> {
            close();
            excisions.forEach(SegmentRewriter::replace);
            ranges().forEach(
                    range -> log.context.probes()
                            .happened(new RepairEvent.DiscardedRange(Subject.of(partition), range.toString())));
            flushDirectory(next);
        });
        proceed(null, done);
        return ending;
    }

    private void flushDirectory(DiskDone next) {
        log.context.disk().flushDirectory(log.directory(), next);
    }

    private void proceed(@Nullable DiskException failure, DiskDone done) {
        if (failure != null || steps.isEmpty()) {
            done.onDone(failure);
            return;
        }
        try {
            steps.remove().accept(result -> proceed(result, done));
        } catch (DiskException e) {
            done.onDone(e);
        }
    }

    /** Closes all files. */
    public void close() {
        written.forEach(DiskFile::close);
        written.clear();
        log.close();
    }
}
