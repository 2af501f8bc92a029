package dev.seedlog.metadata.storage;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A fencing token that a cluster writes to its object store, encoded in an object name. Comparing it with the token in
 * the cluster metadata reveals an object store restored from a backup, or a cloned cluster. See {@link StoreIdentity}.
 *
 * @param epoch increases with each new fencing token
 * @param token a random number that distinguishes a cluster's fencing tokens from a clone's fencing tokens
 */
public record FencingToken(long epoch, long token) implements Comparable<FencingToken> {
    /** Sorts before the first fencing token, and is never written to an object store. */
    public static final FencingToken NONE = new FencingToken(0, 0);

    private static final Pattern TEXT = Pattern.compile("(\\d{1,15})-([0-9a-f]{16})");

    /** Parses the output of {@link #toString}; null if the text is not a valid fencing token. */
    public static @Nullable FencingToken parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return !parts.matches() ? null
                : new FencingToken(Long.parseLong(parts.group(1)), HexFormat.fromHexDigitsToLong(parts.group(2)));
    }

    @Override
    public int compareTo(FencingToken other) {
        return epoch != other.epoch ? Long.compare(epoch, other.epoch) : Long.compare(token, other.token);
    }

    @Override
    public String toString() {
        return epoch + "-" + HexFormat.of().toHexDigits(token);
    }
}
