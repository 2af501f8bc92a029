package dev.seedlog.replica.throttle;

import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The throttled partitions of a topic on one broker.
 *
 * @param all whether all partitions are throttled
 * @param numbers the sorted partition numbers, if {@code all} is false. Every shard has a copy, so it is an array
 */
record ThrottledPartitions(boolean all, int[] numbers) {

    private static final String ALL = "*";
    /** Matches {@code PARTITION:BROKER}. A partition number with more than nine digits is treated as invalid. */
    private static final Pattern REPLICA = Pattern.compile("([0-9]{1,9}):([0-9]+)");

    /** Parses the topic's configuration: {@code *}, or {@code PARTITION:BROKER,...}. Ignores malformed items. */
    static ThrottledPartitions of(String list, int brokerId) {
        Set<Integer> numbers = new TreeSet<>();
        Matcher replica = REPLICA.matcher("");
        String broker = String.valueOf(brokerId);
        for (String item : list.split(",")) {
            if (replica.reset(item.trim()).matches() && replica.group(2).equals(broker)) {
                numbers.add(Integer.valueOf(replica.group(1)));
            }
        }
        return new ThrottledPartitions(list.trim().equals(ALL),
                numbers.stream().mapToInt(Integer::intValue).toArray());
    }

    boolean isEmpty() {
        return !all && numbers.length == 0;
    }

    boolean contains(int partition) {
        return all || Arrays.binarySearch(numbers, partition) >= 0;
    }
}
