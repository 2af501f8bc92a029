package dev.seedlog.tier.bucket;

import dev.seedlog.log.EpochEntry;
import dev.seedlog.log.LeaderEpochs;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * The uploaded records of a partition. Each segment ends above {@code startOffset}. Those of a stored manifest are
 * contiguous; a leader that misses objects has a view with {@linkplain #gapsBelow gaps}. Immutable.
 *
 * @param startOffset the first offset of the partition in any tier; it may be within the first segment
 * @param epochs the leader epochs of the records
 */
public record RemoteSegments(long startOffset, List<RemoteSegment> all, List<EpochEntry> epochs) {
    /** The offsets from one to before another one, which no segment has. */
    public record Gap(long fromOffset, long toOffset) {
    }

    /** A partition that starts at this offset, and has uploaded nothing. */
    public static RemoteSegments emptyAt(long startOffset) {
        return new RemoteSegments(startOffset, List.of(), List.of());
    }

    /** The offset at which the next upload begins. */
    public long endOffset() {
        return all.isEmpty() ? startOffset : all.get(all.size() - 1).endOffset();
    }

    /** The gaps before and between the segments, and from their end to an offset; in order. */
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

    /** These segments from the end of the last of their {@link #gapsBelow} on. */
    public RemoteSegments afterGapsBelow(long offset) {
        return startingAt(gapsBelow(offset).stream().mapToLong(Gap::toOffset).max().orElse(startOffset));
    }

    public long sizeBytes() {
        return all.stream().mapToLong(RemoteSegment::sizeBytes).sum();
    }

    /** The number of the first segment that ends above an offset; the number of segments if there is none. */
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

    /** The segments with records from one offset to before another one. */
    public List<RemoteSegment> between(long fromOffset, long toOffset) {
        return fromOffset >= toOffset ? List.of()
                : all.subList(indexOf(fromOffset), Math.min(all.size(), indexOf(toOffset - 1) + 1));
    }

    /** Whether a segment with this name is listed. */
    public boolean lists(SegmentName name) {
        int index = indexOf(name.baseOffset());
        return index < all.size() && all.get(index).name().equals(name);
    }

    /** The leader epoch of an uploaded record; otherwise -1. */
    public int epochOf(long offset) {
        return offset < startOffset || offset >= endOffset() ? -1 : LeaderEpochs.of(epochs).epochOf(offset);
    }

    /**
     * These segments with one that continues them, or that replaces one with the same range. Any other is ignored.
     *
     * @param itsEpochs the leader epochs of its records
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
        LeaderEpochs joined = LeaderEpochs.of(epochs);
        joined.append(itsEpochs);
        joined.truncateFromEnd(segment.endOffset());
        joined.truncateFromStart(startOffset);
        return new RemoteSegments(startOffset, changed, joined.entries());
    }

    /** These segments without the records below an offset. */
    public RemoteSegments startingAt(long offset) {
        if (offset <= startOffset) {
            return this;
        } else if (offset >= endOffset()) {
            return emptyAt(offset);
        }
        LeaderEpochs kept = LeaderEpochs.of(epochs);
        kept.truncateFromStart(offset);
        return new RemoteSegments(offset, List.copyOf(all.subList(indexOf(offset), all.size())), kept.entries());
    }

    /** These segments without the records from an offset on. The start is lowered to it if necessary. */
    public RemoteSegments cutAt(long offset) {
        if (offset >= endOffset()) {
            return this;
        } else if (offset <= startOffset) {
            return emptyAt(offset);
        }
        LeaderEpochs kept = LeaderEpochs.of(epochs);
        kept.truncateFromEnd(offset);
        return new RemoteSegments(startOffset,
                between(startOffset, offset).stream().map(segment -> segment.cutAt(offset)).toList(), kept.entries());
    }

    /**
     * These segments as the first ones of a restored partition. Its leader epochs begin at 0, so its records get that
     * epoch.
     *
     * @param url the URL of their partition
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
                throw BadObjectException.damaged("segment " + segment.name() + " does not begin at " + nextOffset);
            }
            nextOffset = segment.endOffset();
        }
        return new RemoteSegments(startOffset, all, ObjectFormat.readEpochs(in));
    }

    private static String originAt(List<String> origins, int index) {
        if (index < 0 || index >= origins.size()) {
            throw BadObjectException.damaged("it has no origin " + index);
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
