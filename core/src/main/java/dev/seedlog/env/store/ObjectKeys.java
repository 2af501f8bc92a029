package dev.seedlog.env.store;

import java.util.regex.Pattern;

/** Validates {@link ObjectStore} keys. A valid key needs no escaping and cannot point outside the base location. */
public final class ObjectKeys {
    private static final Pattern PART = Pattern.compile("(?!\\.{1,2}$)[A-Za-z0-9._-]+");

    private ObjectKeys() {
    }

    /** Whether all parts of a key have only the allowed characters, and none is empty, {@code .} or {@code ..}. */
    public static boolean isValid(String key) {
        for (String part : key.split("/", -1)) {
            if (!PART.matcher(part).matches()) {
                return false;
            }
        }
        return true;
    }

    /** Whether a valid key can start with this prefix. */
    public static boolean isValidPrefix(String prefix) {
        return isValid(prefix + "x");
    }

    /** The error of a request whose key is not valid. */
    public static StoreError invalid(String url) {
        return new StoreError(StoreError.Kind.REJECTED, url, "this is not a valid key");
    }
}
