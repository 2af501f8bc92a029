package dev.seedlog.tier.bucket;

import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name of a remote segment: {@code BASE-END-LASTEPOCH-LEADEREPOCH-ATTEMPT}. The base offset is padded to 20 digits,
 * so that object listings are in offset order. Names are never reused.
 *
 * @param endOffset the offset after the segment's last record
 * @param lastEpoch the leader epoch of the last record. A log with the same epoch at that offset has the same records
 * @param leaderEpoch the epoch of the leader that uploaded the segment
 * @param attempt a random number that distinguishes upload attempts, or {@link #GAP}
 */
public record SegmentName(long baseOffset, long endOffset, int lastEpoch, int leaderEpoch, long attempt)
        implements Comparable<SegmentName> {
    /** The {@code attempt} of an empty segment that stands for lost records. All attempts write the same bytes. */
    public static final long GAP = -1;

    private static final Comparator<SegmentName> ORDER = Comparator.comparingLong(SegmentName::baseOffset)
            .thenComparingLong(SegmentName::endOffset).thenComparingInt(SegmentName::lastEpoch)
            .thenComparingInt(SegmentName::leaderEpoch).thenComparingLong(SegmentName::attempt);
    private static final Pattern FILE =
            Pattern.compile("00\\d{18}-(\\d{1,18})-(\\d{1,9})-(\\d{1,9})-([0-9a-f]{16})\\.(?:log|index|verified)");
    private static final int BASE_DIGITS = 20;

    /** Returns whether the segment is empty, and stands for records that were lost before their upload. */
    public boolean isGap() {
        return attempt == GAP;
    }

    /** Parses the segment name in an object key, or returns null if the key does not belong to a segment. */
    public static @Nullable SegmentName ofKey(String key) {
        String file = key.substring(key.lastIndexOf('/') + 1);
        Matcher parts = FILE.matcher(file);
        return !parts.matches() ? null
                : new SegmentName(Long.parseLong(file.substring(0, BASE_DIGITS)), Long.parseLong(parts.group(1)),
                        Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(3)),
                        HexFormat.fromHexDigitsToLong(parts.group(4)));
    }

    /** Returns a string that sorts before all names with this base offset, and after all with a lower base offset. */
    static String before(long baseOffset) {
        return String.format(Locale.ROOT, "%020d", baseOffset);
    }

    static SegmentName read(WireReader in) {
        return new SegmentName(in.readInt64("base offset"), in.readInt64("end offset"), in.readInt32("last epoch"),
                in.readInt32("leader epoch"), in.readInt64("attempt"));
    }

    void write(WireWriter out) {
        out.writeInt64(baseOffset);
        out.writeInt64(endOffset);
        out.writeInt32(lastEpoch);
        out.writeInt32(leaderEpoch);
        out.writeInt64(attempt);
    }

    @Override
    public int compareTo(SegmentName other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return before(baseOffset) + "-" + endOffset + "-" + lastEpoch + "-" + leaderEpoch + "-"
                + HexFormat.of().toHexDigits(attempt);
    }
}
