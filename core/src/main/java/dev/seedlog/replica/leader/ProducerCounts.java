package dev.seedlog.replica.leader;

import java.util.Arrays;
import java.util.stream.LongStream;

/** A snapshot of the number of producer ids in each of a shard's logs. */
final class ProducerCounts {

    private final long[] ascending;
    /** The sum of the counts from each index onward. */
    private final long[] suffixSums;

    ProducerCounts(LongStream counts) {
        ascending = counts.sorted().toArray();
        suffixSums = new long[ascending.length + 1];
        for (int i = ascending.length - 1; i >= 0; i--) {
            suffixSums[i] = suffixSums[i + 1] + ascending[i];
        }
    }

    long total() {
        return suffixSums[0];
    }

    /** The number of producer ids by which the logs exceed a per-log limit, in total. */
    long excessOver(long limit) {
        int found = Arrays.binarySearch(ascending, limit);
        int first = found < 0 ? -found - 1 : found;
        return suffixSums[first] - limit * (ascending.length - first);
    }
}
