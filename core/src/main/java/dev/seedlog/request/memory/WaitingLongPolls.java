package dev.seedlog.request.memory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The long polls in one {@link MemoryBudget} that are waiting for records, and can be completed early. */
final class WaitingLongPolls {
    private final Set<LongPoll> polls = new LinkedHashSet<>();
    private long bytes;
    private long shortenedCount;

    void add(LongPoll poll) {
        polls.add(poll);
        bytes += poll.waitingBytes();
    }

    void remove(LongPoll poll) {
        polls.remove(poll);
        bytes -= poll.waitingBytes();
    }

    long bytes() {
        return bytes;
    }

    /** The number of long polls that have been shortened. */
    long shortenedCount() {
        return shortenedCount;
    }

    /**
     * Shortens long polls until the rest hold at most {@code maxBytes}, starting with the largest user's largest. Among
     * equal polls, the newest goes first. Otherwise each returning client would displace another client, and all
     * clients would poll continuously.
     */
    void shrinkTo(long maxBytes) {
        Map<String, Long> userBytes = new LinkedHashMap<>();
        polls.forEach(poll -> userBytes.merge(poll.user(), poll.waitingBytes(), Long::sum));
        List<LongPoll> largestFirst = new ArrayList<>(polls);
        Collections.reverse(largestFirst);
        largestFirst.sort(Comparator.<LongPoll>comparingLong(poll -> userBytes.getOrDefault(poll.user(), 0L))
                .thenComparingLong(LongPoll::waitingBytes).reversed());
        for (int i = 0; i < largestFirst.size() && bytes > maxBytes; i++) {
            largestFirst.get(i).shorten();
            shortenedCount++;
        }
    }
}
