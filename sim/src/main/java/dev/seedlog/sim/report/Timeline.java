package dev.seedlog.sim.report;

import static java.util.Objects.requireNonNull;

import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.metadata.ClusterChanges;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.TopicImage;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Collects the events of partitions, groups and nodes, to explain violations. They are only sorted if there is a
 * violation. The oldest ones are dropped.
 */
public final class Timeline {

    /** The node of faults without a known target. */
    static final String NEMESIS = "nemesis";
    private static final int MAX_EVENTS = 20_000;
    private static final int MAX_EXCERPTS = 3;
    private static final long REPEATED_NANOS = 1_000_000_000;
    /** A node without a connection closes one every few seconds. */
    private static final long CLOSED_NANOS = 30_000_000_000L;
    private static final String CLOSED = "Closing the connection";
    private static final Pattern END = Pattern.compile("(?:log from|truncated from offset) \\d+ to (\\d+)");
    private static final String PARTITION = "Partition ";
    private static final String GROUP = "Group ";
    private static final String CONTROLLER = "Controller: ";
    private static final String METADATA_LOG = "__cluster_metadata-0";
    private static final String OFFSETS = "__consumer_offsets-";
    private static final Pattern OF_QUORUM = Pattern.compile("invariant (quorum|raft)-");
    private static final Pattern OF_GROUP = Pattern.compile("\\bgroup ([A-Za-z0-9._-]+)");
    /** Names of files and addresses. */
    private static final Pattern NAMES = Pattern.compile("\\S*[/:.]\\S*");
    private static final String OTHERS = " and others";

    /** An event that is not sorted yet. */
    private record Noted(long nanos, Runnable sorting) {
    }

    private final LongSupplier nowNanos;
    private final Map<Integer, String> servers;
    private final Deque<Noted> noted = new ArrayDeque<>();
    /** The time of the event that is being sorted. */
    private long atNanos;
    private final Map<String, Deque<Event>> bySubject = new TreeMap<>();
    private final Map<String, Deque<Event>> byNode = new TreeMap<>();
    private final Map<String, Set<String>> replicas = new TreeMap<>();
    private final Map<String, Long> ends = new TreeMap<>();

    /**
     * An empty timeline.
     *
     * @param servers the names of the nodes by id
     */
    public Timeline(LongSupplier nowNanos, Map<Integer, String> servers) {
        this.nowNanos = nowNanos;
        this.servers = servers;
    }

    /** Adds a log line or fault of a node. */
    public void add(String node, String text) {
        note(() -> sort(node, text));
    }

    /** Adds a change of the committed metadata. */
    public void add(MetadataImage before, MetadataImage after) {
        note(() -> sort(before, after));
    }

    private void note(Runnable sorting) {
        if (noted.size() == MAX_EVENTS) {
            noted.removeFirst();
        }
        noted.add(new Noted(nowNanos.getAsLong(), sorting));
    }

    /** Assigns an event to the partition or group that it names, or to its node. */
    private void sort(String node, String text) {
        int end = text.indexOf(": ");
        if (end > 0 && (text.startsWith(PARTITION) || text.startsWith(GROUP))) {
            String subject = text.substring(text.indexOf(' ') + 1, end);
            add(bySubject, subject, node, text.substring(end + 2) + lost(subject + " on " + node, text));
            replicas.computeIfAbsent(subject, unseen -> new TreeSet<>()).add(node);
        } else if (text.startsWith(CONTROLLER)) {
            add(bySubject, METADATA_LOG, node, text.substring(CONTROLLER.length()));
        } else {
            String subject = mentioned(text);
            if (subject == null) {
                add(byNode, node, node, text);
            } else {
                // Removes the directories from file names.
                add(bySubject, subject, node, text.replaceAll("\\S*/" + Pattern.quote(subject) + "/", ""));
            }
        }
    }

    /** Adds a note if a replica has fewer records than before. */
    private String lost(String replica, String text) {
        Matcher end = END.matcher(text);
        if (!end.find()) {
            return "";
        }
        long now = Long.parseLong(end.group(1));
        Long before = ends.put(replica, now);
        return before == null || before <= now ? "" : ", " + (before - now) + EventSelection.LOST;
    }

    /** The first partition or group that is mentioned in a text. */
    private @Nullable String mentioned(String text) {
        int from = 0;
        for (int i = 0; i <= text.length(); i++) {
            if (i == text.length() || !isOfName(text.charAt(i))) {
                if (i > from && bySubject.containsKey(text.substring(from, i))) {
                    return text.substring(from, i);
                }
                from = i + 1;
            }
        }
        return null;
    }

    private static boolean isOfName(char c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '-' || c == '_' || c == '.';
    }

    private void sort(MetadataImage before, MetadataImage after) {
        ClusterChanges.forEachChange(before, after, new ClusterChanges.Listener() {
            @Override
            public void onBroker(int brokerId, String what) {
                add(byNode, server(brokerId), "", "broker " + brokerId + " " + what);
            }

            @Override
            public void onPartition(TopicImage topic, int partition, String what) {
                String subject = topic.name() + "-" + partition;
                add(bySubject, subject, "", what);
                Set<String> nodes = replicas.computeIfAbsent(subject, unseen -> new TreeSet<>());
                requireNonNull(topic.partition(partition)).replicas().forEach(id -> nodes.add(server(id)));
            }
        });
    }

    private String server(int id) {
        return servers.getOrDefault(id, "node " + id);
    }

    private void add(Map<String, Deque<Event>> events, String key, String node, String text) {
        Deque<Event> known = events.computeIfAbsent(key, unseen -> new ArrayDeque<>());
        Event last = known.peekLast();
        if (last != null && last.node().equals(node)
                && atNanos - last.nanos() < (text.startsWith(CLOSED) ? CLOSED_NANOS : REPEATED_NANOS)) {
            boolean same = last.text().equals(text);
            if (same || isLike(last.text(), text)) {
                known.removeLast();
                known.add(new Event(last.nanos(), node, same || last.text().endsWith(OTHERS) ? last.text()
                        : last.text() + OTHERS, last.times() + 1));
                return;
            }
        }
        known.add(new Event(atNanos, node, text, 1));
    }

    /** Whether two events only differ in the files or addresses that they name. */
    private static boolean isLike(String text, String other) {
        String known = text.endsWith(OTHERS) ? text.substring(0, text.length() - OTHERS.length()) : text;
        return known.startsWith(CLOSED) && other.startsWith(CLOSED)
                || NAMES.matcher(known).replaceAll("").equals(NAMES.matcher(other).replaceAll(""));
    }

    /**
     * The events that explain violations: those of the first few partitions and groups, or else those of all nodes. No
     * event is in two excerpts.
     */
    public List<Excerpt> explain(List<Violation> violations) {
        if (violations.isEmpty()) {
            return List.of();
        }
        for (Noted each : noted) {
            atNanos = each.nanos;
            each.sorting.run();
        }
        noted.clear();
        Map<List<String>, Violation> firsts = new LinkedHashMap<>();
        for (Violation violation : violations) {
            List<String> subjects = subjects(violation);
            if (!subjects.isEmpty() && firsts.size() < MAX_EXCERPTS) {
                firsts.putIfAbsent(subjects, violation);
            }
        }
        if (firsts.isEmpty()) {
            firsts.put(List.of(), violations.get(0));
        }
        // By identity: several partitions can have equal events at the same time.
        Set<Event> explained = Collections.newSetFromMap(new IdentityHashMap<>());
        return firsts.entrySet().stream().map(each -> excerpt(each.getKey(), each.getValue(), explained)).toList();
    }

    /** The metadata log, a group with its partition of committed offsets, or a partition. */
    private List<String> subjects(Violation violation) {
        if (OF_QUORUM.matcher(violation.what()).find()) {
            return List.of(METADATA_LOG);
        }
        Matcher group = OF_GROUP.matcher(violation.what());
        while (group.find()) {
            if (bySubject.containsKey(group.group(1))) {
                int partitions = (int) bySubject.keySet().stream().filter(name -> name.startsWith(OFFSETS)).count();
                return partitions == 0 ? List.of(group.group(1)) : List.of(group.group(1),
                        OFFSETS + CoordinatorRuntime.partitionFor(group.group(1), partitions));
            }
        }
        String subject = violation.subject().isEmpty() ? mentioned(violation.what()) : violation.subject();
        return subject == null ? List.of() : List.of(subject);
    }

    private Excerpt excerpt(List<String> subjects, Violation violation, Set<Event> explained) {
        EventSelection selection = new EventSelection(violation, explained);
        Set<String> nodes = new TreeSet<>();
        for (String subject : subjects) {
            selection.add(bySubject.getOrDefault(subject, new ArrayDeque<>()), false);
            nodes.addAll(replicas.getOrDefault(subject, Set.of()));
        }
        if (subjects.isEmpty()) {
            nodes.addAll(servers.values());
        }
        nodes.add(NEMESIS);
        for (String node : nodes) {
            selection.add(byNode.getOrDefault(node, new ArrayDeque<>()).stream()
                    .filter(event -> !isOfClients(event)).toList(), true);
        }
        return selection.excerpt(String.join(" and ", subjects));
    }

    /** Whether a fault only affects clients. */
    private boolean isOfClients(Event event) {
        return event.text().startsWith("link ") && servers.values().stream().noneMatch(event.text()::contains);
    }
}
