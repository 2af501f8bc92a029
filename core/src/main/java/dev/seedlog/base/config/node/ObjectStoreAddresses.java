package dev.seedlog.base.config.node;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses object store URLs and endpoints. User information and query strings are rejected, so a valid address never
 * contains a secret.
 */
final class ObjectStoreAddresses {

    private static final Pattern S3 = Pattern.compile("(?i)s3://([a-z0-9][\\w.-]*)(/[\\w.=+/-]*)?");
    /** Without percent signs, a path reads the same with and without the decoding of URLs. */
    private static final Pattern DIRECTORY = Pattern.compile("(?i)(?:file://)?(/[^?#%\\\\\\p{Cntrl}]*)");
    private static final Pattern ENDPOINT =
            Pattern.compile("(?i)https?://(?:[\\w.-]+|\\[[0-9a-f:.]+])(?::([0-9]{1,5}))?(?:/[\\w./-]*)?");
    private static final int MAX_PORT = 65_535;

    private ObjectStoreAddresses() {
    }

    /** The location as in {@link ObjectStoreConfig#url}; empty if the text is invalid. */
    static Optional<String> url(String text) {
        Matcher s3 = S3.matcher(text);
        if (s3.matches()) {
            return path(text.substring(s3.end(1))).map(prefix -> "s3://" + s3.group(1) + prefix);
        }
        Matcher directory = DIRECTORY.matcher(text);
        return directory.matches() ? path(directory.group(1)).filter(path -> !path.isEmpty()).map("file://"::concat)
                : Optional.empty();
    }

    /** The path with single slashes and none at its end; empty if it has a segment {@code .} or {@code ..}. */
    private static Optional<String> path(String text) {
        List<String> segments = Arrays.stream(text.split("/")).filter(segment -> !segment.isEmpty()).toList();
        return segments.contains(".") || segments.contains("..") ? Optional.empty()
                : Optional.of(String.join("", segments.stream().map("/"::concat).toList()));
    }

    /** Whether the text is valid as {@link ObjectStoreConfig#endpoint}, and not empty. */
    static boolean isEndpoint(String text) {
        Matcher endpoint = ENDPOINT.matcher(text);
        return endpoint.matches() && (endpoint.group(1) == null || Integer.parseInt(endpoint.group(1)) <= MAX_PORT);
    }

    /** Whether the text can be the name of a region. */
    static boolean isRegion(String text) {
        return text.matches("[\\w.-]+");
    }
}
