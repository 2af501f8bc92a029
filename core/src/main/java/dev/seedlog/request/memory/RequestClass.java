package dev.seedlog.request.memory;

import dev.seedlog.wire.Api;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of client requests that wait separately, and have separate memory allowances. A backlog of batches or
 * fetches therefore does not delay the same user's offset commits, and large requests do not delay heartbeats.
 */
public enum RequestClass {
    SMALL_PRODUCE,
    LARGE_PRODUCE,
    /** Like {@link #LARGE_FETCH}, includes the requests of share sessions. */
    SMALL_FETCH,
    LARGE_FETCH,
    SMALL_OTHER,
    LARGE_OTHER;

    private static final int MAX_SMALL_BYTES = 1024;

    /** @param api null if the API key is unknown */
    public static RequestClass of(@Nullable Api api, int frameBytes) {
        boolean isSmall = frameBytes <= MAX_SMALL_BYTES;
        if (api == Api.PRODUCE) {
            return isSmall ? SMALL_PRODUCE : LARGE_PRODUCE;
        }
        if (api == Api.FETCH || api == Api.SHARE_FETCH || api == Api.SHARE_ACKNOWLEDGE) {
            return isSmall ? SMALL_FETCH : LARGE_FETCH;
        }
        return isSmall ? SMALL_OTHER : LARGE_OTHER;
    }

    boolean isSmall() {
        return this == SMALL_PRODUCE || this == SMALL_FETCH || this == SMALL_OTHER;
    }

    public boolean isProduce() {
        return this == SMALL_PRODUCE || this == LARGE_PRODUCE;
    }

    public boolean isFetch() {
        return this == SMALL_FETCH || this == LARGE_FETCH;
    }
}
