package dev.seedlog.sim.oracle.replica;

import dev.seedlog.base.Uuid;
import dev.seedlog.tier.bucket.BucketLayout;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parsed URL of an object that belongs to a tiered partition.
 *
 * @param prefix the URL before the file name, including the trailing slash
 */
record ObjectUrl(String prefix, Uuid topicId, int partition, String file) {

    private static final String TOPIC = "[^/]+-([\\w-]{22})";
    private static final Pattern OF_PARTITION =
            Pattern.compile("(.*/" + BucketLayout.TOPICS + TOPIC + "/(\\d{1,9})/)([^/]+)");
    private static final Pattern OF_MARKER = Pattern.compile("(.*/)" + BucketLayout.DELETED + "(" + TOPIC + ")");

    /** Parses a URL; null if its object belongs to no partition. */
    static @Nullable ObjectUrl parse(String url) {
        Matcher parts = OF_PARTITION.matcher(url);
        return !parts.matches() ? null : new ObjectUrl(parts.group(1), Uuid.parse(parts.group(2)),
                Integer.parseInt(parts.group(3)), parts.group(4));
    }

    /** The prefix of the objects that the marker of a deleted topic names; null for another URL. */
    static @Nullable String markedPrefix(String url) {
        Matcher parts = OF_MARKER.matcher(url);
        return parts.matches() ? parts.group(1) + BucketLayout.TOPICS + parts.group(2) + "/" : null;
    }
}
