package dev.seedlog.cli.tier;

import static java.util.Objects.requireNonNullElse;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.cli.client.Cell;
import dev.seedlog.cli.tier.StoreSession.Result;
import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.Chunk;
import dev.seedlog.tier.bucket.PartitionObjects;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.SegmentIndex;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the objects listed in a tiered partition's manifest (its list of remote segments). A running cluster may
 * delete or replace segments during verification, so an object that fails verification is reported only if the manifest
 * still references it afterwards.
 */
final class PartitionCheck {

    private final StoredTopic topic;
    private final StoredPartition partition;
    private final PartitionObjects objects;
    private final StoreSession session;
    private final boolean readsContent;
    private final Map<String, Long> sizesByUrl = new HashMap<>();

    /**
     * An object that failed verification.
     *
     * @param unreadable the offset ranges that depend on the object; empty if the object is a manifest
     */
    record Problem(StoreError error, List<Range> unreadable) {
    }

    /** The offset range from {@code fromOffset} (inclusive) to {@code toOffset} (exclusive). */
    record Range(long fromOffset, long toOffset) {

        /** The first and the last offset. */
        Cell cell() {
            return new Cell(fromOffset + "-" + (toOffset - 1), List.of(fromOffset, toOffset - 1));
        }
    }

    /**
     * Prepares the check.
     *
     * @param readsContent false to compare only the sizes in listings
     */
    PartitionCheck(StoredTopic topic, StoredPartition partition, boolean readsContent) {
        this.topic = topic;
        this.partition = partition;
        this.objects = partition.objects();
        this.session = topic.bucket().session;
        this.readsContent = readsContent;
    }

    /** Finds the bad objects, in the order of the log. */
    List<Problem> run() {
        addSizes(topic.bucket().url(), partition.list());
        partition.origins().forEach(origin -> addSizes(origin, topic.bucket().list(origin, "")));
        List<RemoteSegment> segments = partition.segments().all();
        List<List<Problem>> suspects = session.map(segments, this::check);
        if (partition.manifest().isPresent() && suspects.stream().allMatch(List::isEmpty)) {
            return List.of();
        }
        StoredPartition now = topic.partition(partition.number());
        if (topic.isDeleted()) {
            return List.of();
        }
        List<Problem> problems = new ArrayList<>();
        StoreError error = now.read().error();
        if (error != null) {
            problems.add(new Problem(error, List.of()));
        }
        for (int index = 0; index < segments.size(); index++) {
            RemoteSegment segment = segments.get(index);
            if (now.segments().between(segment.baseOffset(), segment.endOffset()).contains(segment)) {
                problems.addAll(suspects.get(index));
            }
        }
        return problems;
    }

    private void addSizes(String url, List<ListedObject> listing) {
        listing.forEach(object -> sizesByUrl.put(url + "/" + object.key(), object.sizeBytes()));
    }

    private List<Problem> check(RemoteSegment segment) {
        Range whole = new Range(Math.max(segment.baseOffset(), partition.segments().startOffset()),
                segment.endOffset());
        StoreError indexError = checkSize(segment, BucketLayout.INDEX_SUFFIX);
        StoreError logError = checkSize(segment, BucketLayout.LOG_SUFFIX);
        if (readsContent && indexError == null) {
            Result<SegmentIndex> index = session.call(done -> objects.readIndex(segment, done));
            indexError = index.error();
            if (indexError == null && (logError == null || logError.kind() != StoreError.Kind.NOT_FOUND)) {
                return checkChunks(segment, index.get(), whole, logError);
            }
        }
        return Stream.concat(Stream.ofNullable(indexError), Stream.ofNullable(logError))
                .map(error -> new Problem(error, List.of(whole))).toList();
    }

    private @Nullable StoreError checkSize(RemoteSegment segment, String suffix) {
        return objects.checkSize(segment, suffix, sizesByUrl.get(objects.urlOf(segment, suffix)));
    }

    /** Reads the chunks that have records of the log. Only the first error of the object is kept. */
    private List<Problem> checkChunks(RemoteSegment segment, SegmentIndex index, Range whole,
            @Nullable StoreError sizeError) {
        StoreError firstError = sizeError;
        Deque<Range> unreadable = new ArrayDeque<>();
        long offset = whole.fromOffset();
        for (int number = index.chunkOf(offset); offset < whole.toOffset(); number++) {
            Chunk chunk = index.chunks().get(number);
            long endOffset = Math.min(chunk.endOffset(), whole.toOffset());
            StoreError error = session.<BufferSlice>call(done -> objects.readChunk(segment, chunk, done)).error();
            if (error != null) {
                firstError = requireNonNullElse(firstError, error);
                boolean continues = !unreadable.isEmpty() && unreadable.getLast().toOffset() == offset;
                unreadable.add(new Range(continues ? unreadable.removeLast().fromOffset() : offset, endOffset));
            }
            offset = endOffset;
        }
        return firstError == null ? List.of() : List.of(new Problem(firstError, List.copyOf(unreadable)));
    }
}
