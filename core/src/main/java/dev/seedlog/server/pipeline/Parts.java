package dev.seedlog.server.pipeline;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of splitting a request across shards: the sub-request for each shard.
 *
 * @param <Q> the request's type
 */
public final class Parts<Q> {

    private static final int SEVERAL = -1;

    private final List<Q> byShard;
    private final int[] owners;
    private final int only;

    private Parts(List<Q> byShard, int[] owners, int only) {
        this.byShard = byShard;
        this.owners = owners;
        this.only = only;
    }

    /** One shard gets the entire request. */
    public static <Q> Parts<Q> whole(Q request, int shard) {
        return new Parts<>(List.of(request), new int[0], shard);
    }

    /**
     * Several shards get a part.
     *
     * @param byShard the part of each shard
     * @param owners the shard of each item in the request
     */
    public static <Q> Parts<Q> several(@Nullable List<Q> byShard, int[] owners) {
        return new Parts<>(Collections.unmodifiableList(new ArrayList<>(byShard)), owners, SEVERAL);
    }

    /** Whether one shard gets the entire request. */
    public boolean isWhole() {
        return only != SEVERAL;
    }

    /** The part of a shard. */
    public @Nullable Q of(int shard) {
        if (isWhole()) {
            return shard == only ? byShard.get(0) : null;
        }
        return byShard.get(shard);
    }

    /** The shard that gets the entire request. */
    public int only() {
        return only;
    }

    /** The shard of each item in the request. */
    public int[] owners() {
        return owners;
    }
}
