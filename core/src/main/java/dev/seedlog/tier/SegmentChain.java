package dev.seedlog.tier;

import dev.seedlog.log.LeaderEpochs;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Selects, from the segments that were ever uploaded, a chain of one history that leads into a local log. */
public final class SegmentChain {
    private static final Comparator<Link> BY_UPLOAD =
            Comparator.comparing(Link::isIntact).thenComparingInt(link -> link.segment.name().leaderEpoch())
                    .thenComparingLong(link -> link.segment.uploadedMs());

    private final List<Link> candidates = new ArrayList<>();

    /**
     * A segment that may be part of the log.
     *
     * @param deletedBelow the end of a deletion that was recorded with it
     */
    private record Link(RemoteSegment segment, LeaderEpochs epochs, long deletedBelow, boolean isIntact) {
        int lastEpoch() {
            return epochs.epochOf(segment.endOffset() - 1);
        }

        /** Whether it has the record before this offset, and that can precede one of this epoch. */
        boolean canPrecede(long offset, int epoch) {
            return segment.baseOffset() < offset && offset <= segment.endOffset()
                    && (epoch < 0 || epochs.epochOf(offset - 1) <= epoch);
        }
    }

    /** A chain without candidates. */
    public SegmentChain() {
    }

    /** Adds the segments of a manifest or of an index. */
    public void add(RemoteSegments found) {
        add(found, found.startOffset(), segment -> true);
    }

    /** Adds segments whose start need not be that of a deletion, and whose objects may be missing. */
    void add(RemoteSegments found, long deletedBelow, Predicate<RemoteSegment> isIntact) {
        LeaderEpochs epochs = LeaderEpochs.of(found.epochs());
        found.all().forEach(segment -> candidates.add(new Link(segment, epochs, deletedBelow, isIntact.test(segment))));
    }

    /**
     * The chain that reaches furthest into the log. Other replicas may have deleted their copies up to its end. It
     * starts at the last known deletion, and has a gap wherever no segment was found.
     *
     * @param minStartOffset the end of a recorded deletion
     */
    RemoteSegments build(PartitionLog log, long minStartOffset) {
        long localStart = log.logStartOffset();
        List<Link> inLog = new ArrayList<>(candidates);
        inLog.removeIf(link -> !Lineage.endsWith(log, link.segment.endOffset(), link.lastEpoch()));
        inLog.sort(Comparator.comparingLong((Link link) -> link.segment.endOffset()).reversed());
        long maxEndOffset = Long.MAX_VALUE;
        for (Link last : inLog) {
            long endOffset = last.segment.endOffset();
            if (endOffset < maxEndOffset) {
                RemoteSegments chain = endingAt(endOffset, last.lastEpoch(), minStartOffset, localStart);
                maxEndOffset = chain.afterGapsBelow(0).startOffset();
                if (maxEndOffset <= Math.max(localStart, minStartOffset)) {
                    return chain;
                }
            }
        }
        return endingAt(localStart, log.leaderEpochs().epochOf(localStart), minStartOffset, localStart);
    }

    /** The contiguous chain that ends with the latest history, for a partition whose replicas are lost. */
    public RemoteSegments latest() {
        return candidates.stream()
                .max(Comparator.comparingInt(Link::lastEpoch).thenComparingLong(link -> link.segment.endOffset()))
                .map(last -> endingAt(last.segment.endOffset(), last.lastEpoch(), 0, Long.MAX_VALUE).afterGapsBelow(0))
                .orElse(RemoteSegments.emptyAt(0));
    }

    /** Goes back from an offset, because only the epochs after a segment tell whether it is of this history. */
    private RemoteSegments endingAt(long endOffset, int maxEpoch, long minStartOffset, long maxStartOffset) {
        Deque<Link> links = new ArrayDeque<>();
        long startOffset = minStartOffset;
        long offset = endOffset;
        int epoch = maxEpoch;
        while (offset > startOffset) {
            Link link = before(offset, epoch);
            if (link == null) {
                offset = endBefore(offset);
                continue;
            }
            links.addFirst(new Link(link.segment.cutAt(offset), link.epochs, link.deletedBelow, link.isIntact));
            startOffset = Math.max(startOffset, Math.min(link.deletedBelow, maxStartOffset));
            offset = link.segment.baseOffset();
            epoch = link.epochs.epochOf(offset);
        }
        LeaderEpochs epochs = new LeaderEpochs();
        for (Link link : links) {
            epochs.append(link.epochs.between(link.segment.baseOffset(), link.segment.endOffset()));
        }
        return new RemoteSegments(0, links.stream().map(Link::segment).toList(), epochs.entries())
                .startingAt(startOffset);
    }

    /** The last end of a segment before an offset; 0 if there is none. */
    private long endBefore(long offset) {
        return candidates.stream().mapToLong(link -> link.segment.endOffset()).filter(end -> end < offset).max()
                .orElse(0);
    }

    /** The latest history that can precede an offset; of its segments, the latest intact upload. */
    private @Nullable Link before(long offset, int maxEpoch) {
        return candidates.stream().filter(link -> link.canPrecede(offset, maxEpoch))
                .max(Comparator.comparingInt((Link link) -> link.epochs.epochOf(offset - 1)).thenComparing(BY_UPLOAD))
                .orElse(null);
    }
}
