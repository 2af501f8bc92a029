package dev.seedlog.testkit;

import dev.seedlog.metadata.ClusterChanges;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.quorum.QuorumObserver;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The latest events of a simulated cluster, for failure messages: the test's actions, elections and ISR changes. */
final class RecentEvents implements QuorumObserver, ClusterChanges.Listener {

    private static final int MAX_EVENTS_OF_A_KIND = 40;
    private static final double NANOS_PER_SECOND = 1e9;

    private record Event(long number, long atNanos, String what) {
    }

    private final LongSupplier nowNanos;
    private final Deque<Event> events = new ArrayDeque<>();
    /** Kept apart, because one failover changes so many partitions that it would displace the test's actions. */
    private final Deque<Event> partitionEvents = new ArrayDeque<>();
    private long count;

    RecentEvents(LongSupplier nowNanos) {
        this.nowNanos = nowNanos;
    }

    void add(String what) {
        add(events, what);
    }

    private void add(Deque<Event> kind, String what) {
        if (kind.size() == MAX_EVENTS_OF_A_KIND) {
            kind.removeFirst();
        }
        kind.add(new Event(count++, nowNanos.getAsLong(), what));
    }

    /** The current time and the events, one per line. */
    String describe(long seed) {
        StringBuilder text = new StringBuilder("    when: ")
                .append(time(nowNanos.getAsLong()).strip())
                .append(" of virtual time, seed ")
                .append(seed)
                .append("\nwhat happened:");
        Stream.concat(events.stream(), partitionEvents.stream()).sorted(Comparator.comparingLong(Event::number))
                .forEach(event -> text.append('\n').append(time(event.atNanos)).append("  ").append(event.what));
        return text.toString();
    }

    private static String time(long nanos) {
        return String.format(Locale.ROOT, "%9.3f s", nanos / NANOS_PER_SECOND);
    }

    @Override
    public void leads(int nodeId, int epoch) {
        add("node " + nodeId + " is elected controller, in epoch " + epoch);
    }

    @Override
    public void onBroker(int brokerId, String what) {
        add("broker " + brokerId + ": " + what);
    }

    @Override
    public void onPartition(TopicImage topic, int partition, String what) {
        add(partitionEvents, "partition " + topic.name() + "-" + partition + ": " + what);
    }
}
