package dev.seedlog.tier.bucket;

import dev.seedlog.log.epoch.EpochEntry;
import dev.seedlog.log.epoch.LeaderEpochCache;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * An immutable list of a partition's remote segments, in offset order. Every segment ends above {@code startOffset}.
 * The segments in a stored manifest are contiguous, but a leader's in-memory list can have {@linkplain #gapsBelow gaps}
 * if objects are missing.
 *
 * @param startOffset the log start offset across both tiers, which may be inside the first segment
 * @param epochs the leader epochs of the records
 */
public record RemoteSegments(long startOffset, List<RemoteSegment> all, List<EpochEntry> epochs) {
    /** An offset range {@code [fromOffset, toOffset)} that no segment covers. */
    public record Gap(long fromOffset, long toOffset) {
    }

    /** Returns an empty segment list with the given log start offset. */
    public static RemoteSegments emptyAt(long startOffset) {
        return new RemoteSegments(startOffset, List.of(), List.of());
    }

    /** Returns the offset at which the next upload starts. */
    public long endOffset() {
        return all.isEmpty() ? startOffset : all.getLast().endOffset();
    }

    /** Returns the gaps in order: before the first segment, between segments, and from the end up to the offset. */
    public List<Gap> gapsBelow(long offset) {
        List<Gap> gaps = new ArrayList<>();
        long nextOffset = startOffset;
        for (RemoteSegment segment : all) {
            if (segment.baseOffset() > nextOffset) {
                gaps.add(new Gap(nextOffset, segment.baseOffset()));
            }
            nextOffset = segment.endOffset();
        }
        if (offset > nextOffset) {
            gaps.add(new Gap(nextOffset, offset));
        }
        return gaps;
    }

    /** Returns the segments that follow the last gap reported by {@link #gapsBelow}. */
    public RemoteSegments afterGapsBelow(long offset) {
        return startingAt(gapsBelow(offset).stream().mapToLong(Gap::toOffset).max().orElse(startOffset));
    }

    public long sizeBytes() {
        return all.stream().mapToLong(RemoteSegment::sizeBytes).sum();
    }

    /** Returns the index of the first segment that ends above the offset, or the segment count if there is none. */
    public int indexOf(long offset) {
        int low = 0;
        int high = all.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (all.get(middle).endOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns the segments that have records in {@code [fromOffset, toOffset)}. */
    public List<RemoteSegment> between(long fromOffset, long toOffset) {
        return fromOffset >= toOffset ? List.of()
                : all.subList(indexOf(fromOffset), Math.min(all.size(), indexOf(toOffset - 1) + 1));
    }

    /** Returns whether a {@linkplain SegmentName#isGap gap segment} overlaps {@code [fromOffset, toOffset)}. */
    public boolean hasLostRecords(long fromOffset, long toOffset) {
        return between(fromOffset, toOffset).stream().anyMatch(segment -> segment.name().isGap());
    }

    /** Whether a segment with this name is listed. */
    public boolean lists(SegmentName name) {
        int index = indexOf(name.baseOffset());
        return index < all.size() && all.get(index).name().equals(name);
    }

    /** Returns the leader epoch at the offset, or -1 if the offset is outside the remote log. */
    public int epochOf(long offset) {
        return offset < startOffset || offset >= endOffset() ? -1 : LeaderEpochCache.of(epochs).epochOf(offset);
    }

    /**
     * Returns a list that includes the given segment. The segment is appended if it starts at the end offset, or
     * replaces an existing segment with the same offset range. Any other segment is ignored.
     *
     * @param itsEpochs the leader epochs of the segment's records
     */
    public RemoteSegments with(RemoteSegment segment, List<EpochEntry> itsEpochs) {
        long fromOffset = Math.max(segment.baseOffset(), startOffset);
        int index = indexOf(fromOffset);
        List<RemoteSegment> changed = new ArrayList<>(all);
        if (index < all.size()) {
            RemoteSegment listed = all.get(index);
            boolean isSameRange = Math.max(listed.baseOffset(), startOffset) == fromOffset
                    && listed.endOffset() == segment.endOffset();
            changed.set(index, segment);
            return isSameRange ? new RemoteSegments(startOffset, changed, epochs) : this;
        }
        if (fromOffset != endOffset() || segment.endOffset() <= fromOffset) {
            return this;
        }
        changed.add(segment);
        LeaderEpochCache joined = LeaderEpochCache.of(epochs);
        joined.append(LeaderEpochCache.of(itsEpochs).between(segment.baseOffset(), segment.endOffset()));
        joined.truncateFromEnd(segment.endOffset());
        joined.truncateFromStart(startOffset);
        return new RemoteSegments(startOffset, changed, joined.entries());
    }

    /** Returns this list without the records below the offset. */
    public RemoteSegments startingAt(long offset) {
        if (offset <= startOffset) {
            return this;
        } else if (offset >= endOffset()) {
            return emptyAt(offset);
        }
        LeaderEpochCache kept = LeaderEpochCache.of(epochs);
        kept.truncateFromStart(offset);
        return new RemoteSegments(offset, List.copyOf(all.subList(indexOf(offset), all.size())), kept.entries());
    }

    /** Returns this list without the records at or above the offset, lowering the start offset if necessary. */
    public RemoteSegments cutAt(long offset) {
        if (offset >= endOffset()) {
            return this;
        } else if (offset <= startOffset) {
            return emptyAt(offset);
        }
        LeaderEpochCache kept = LeaderEpochCache.of(epochs);
        kept.truncateFromEnd(offset);
        return new RemoteSegments(startOffset,
                between(startOffset, offset).stream().map(segment -> segment.cutAt(offset)).toList(), kept.entries());
    }

    /**
     * Returns these segments as the initial segments of a restored partition. The new partition starts at leader epoch
     * 0, so all restored records are assigned that epoch.
     *
     * @param url the URL of the source partition
     */
    public RemoteSegments restoredFrom(String url) {
        return new RemoteSegments(startOffset, all.stream().map(segment -> segment.restoredFrom(url)).toList(),
                all.isEmpty() ? List.of() : List.of(new EpochEntry(0, startOffset)));
    }

    static RemoteSegments read(WireReader in) {
        long startOffset = in.readInt64("start offset");
        List<String> origins = ObjectFormat.readList(in, () -> ObjectFormat.readText(in));
        List<RemoteSegment> all = ObjectFormat.readList(in, () -> new RemoteSegment(SegmentName.read(in),
                in.readInt64("end offset"), in.readInt64("size"), in.readInt32("index size"),
                in.readInt32("index checksum"), in.readInt64("timestamp"), in.readInt64("upload time"),
                originAt(origins, in.readUnsignedVarint("origin"))));
        long nextOffset = startOffset;
        for (RemoteSegment segment : all) {
            boolean isFirst = nextOffset == startOffset;
            if (segment.endOffset() <= nextOffset
                    || Math.max(segment.baseOffset(), isFirst ? startOffset : 0) != nextOffset) {
                throw BadObjectException.corrupted("segment " + segment.name() + " does not begin at " + nextOffset);
            }
            nextOffset = segment.endOffset();
        }
        return new RemoteSegments(startOffset, all, ObjectFormat.readEpochs(in));
    }

    private static String originAt(List<String> origins, int index) {
        if (index < 0 || index >= origins.size()) {
            throw BadObjectException.corrupted("it has no origin " + index);
        }
        return origins.get(index);
    }

    void write(WireWriter out) {
        out.writeInt64(startOffset);
        List<String> origins = all.stream().map(RemoteSegment::origin).distinct().toList();
        ObjectFormat.writeList(out, origins, origin -> ObjectFormat.writeText(out, origin));
        ObjectFormat.writeList(out, all, segment -> {
            segment.name().write(out);
            out.writeInt64(segment.endOffset());
            out.writeInt64(segment.sizeBytes());
            out.writeInt32(segment.indexBytes());
            out.writeInt32(segment.indexChecksum());
            out.writeInt64(segment.maxTimestampMs());
            out.writeInt64(segment.uploadedMs());
            out.writeUnsignedVarint(origins.indexOf(segment.origin()));
        });
        ObjectFormat.writeEpochs(out, epochs);
    }
}
