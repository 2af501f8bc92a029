package dev.seedlog.metadata;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A mark that a cluster has left in its object store, as the name of an object. See {@link StoreIdentity}.
 *
 * @param epoch grows with each stamp
 * @param token a random number, which distinguishes the stamps of a cluster from those of its clone
 */
public record StoreStamp(long epoch, long token) implements Comparable<StoreStamp> {
    /** Stands before the first stamp, and is in no store. */
    public static final StoreStamp NONE = new StoreStamp(0, 0);

    private static final Pattern TEXT = Pattern.compile("(\\d{1,15})-([0-9a-f]{16})");

    /** The stamp whose {@link #toString} is this text; null if there is none. */
    public static @Nullable StoreStamp parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return !parts.matches() ? null
                : new StoreStamp(Long.parseLong(parts.group(1)), HexFormat.fromHexDigitsToLong(parts.group(2)));
    }

    @Override
    public int compareTo(StoreStamp other) {
        return epoch != other.epoch ? Long.compare(epoch, other.epoch) : Long.compare(token, other.token);
    }

    @Override
    public String toString() {
        return epoch + "-" + HexFormat.of().toHexDigits(token);
    }
}
