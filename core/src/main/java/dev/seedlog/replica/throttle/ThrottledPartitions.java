package dev.seedlog.replica.throttle;

import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;

/**
 * The throttled partitions of a topic on one broker.
 *
 * @param all whether all partitions are throttled
 * @param numbers the sorted partition numbers, if {@code all} is false. Every shard has a copy, so it is an array
 */
record ThrottledPartitions(boolean all, int[] numbers) {

    private static final String ALL = "*";
    private static final int MAX_DIGITS = 9;

    /** Parses the topic's configuration: {@code *}, or {@code PARTITION:BROKER,...}. */
    static ThrottledPartitions of(String list, int brokerId) {
        Set<Integer> numbers = new TreeSet<>();
        for (String item : list.split(",")) {
            String replica = item.trim();
            int colon = replica.indexOf(':');
            // A longer number is not a valid partition.
            if (colon > 0 && colon <= MAX_DIGITS && replica.substring(colon + 1).equals(String.valueOf(brokerId))) {
                numbers.add(Integer.parseInt(replica.substring(0, colon)));
            }
        }
        return new ThrottledPartitions(list.trim().equals(ALL), numbers.stream().mapToInt(Integer::intValue).toArray());
    }

    boolean isEmpty() {
        return !all && numbers.length == 0;
    }

    boolean contains(int partition) {
        return all || Arrays.binarySearch(numbers, partition) >= 0;
    }
}
