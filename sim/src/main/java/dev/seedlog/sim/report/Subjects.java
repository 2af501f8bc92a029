package dev.seedlog.sim.report;

import static java.util.Objects.requireNonNull;

import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.metadata.ClusterChanges;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.report.Subject.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Sorts events, in the order of time, by the {@link Subject} that they name, or else by their node. */
final class Subjects {

    static final String METADATA_LOG = "__cluster_metadata-0";
    /** A part of the event with which a node starts to lead a partition. */
    static final String LEADS = " becomes leader ";

    private static final String SECURITY = "the ACLs, credentials and quotas";
    private static final Pattern OF_METADATA = Pattern.compile("(Controller|Metadata): ");
    private static final Map<String, Kind> PREFIXES = Map.of("Partition", Kind.PARTITION, "Group", Kind.GROUP,
            "Transaction of", Kind.TRANSACTION, "Topic", Kind.TOPIC);
    private static final Pattern OF_SUBJECT =
            Pattern.compile("(" + String.join("|", PREFIXES.keySet()) + ") (\\S+): (.*)", Pattern.DOTALL);
    private static final Pattern OF_SECURITY = Pattern.compile("(ACL|Credential|Delegation token|Quota of)\\b");
    /** Lines of every start and stop, which explain nothing. */
    private static final Pattern NOISE = Pattern.compile("Node \\d+ of cluster |Memory budget for |Loaded logs: "
            + "|Serves (clients|the quorum) at |Stopped cleanly|Listener \\S+ uses the key store "
            + "|\\S+: asking .* cluster id");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]+");
    /** Names of files and addresses. */
    private static final Pattern PATHS = Pattern.compile("\\S*[/:.]\\S*");
    private static final Pattern END = Pattern.compile("(?:log from|truncated from offset) \\d+ to (\\d+)");
    private static final long REPEATED_NANOS = 1_000_000_000;
    /** A node without a connection closes one every few seconds. */
    private static final long CLOSED_NANOS = 30_000_000_000L;
    private static final String CLOSED = "Closing the connection";
    private static final String OTHERS = " and others";

    private final Map<Integer, String> servers;
    private final Map<Kind, Map<String, Subject>> subjects = new EnumMap<>(Kind.class);
    private final Map<String, Deque<Event>> byNode = new TreeMap<>();
    private final Map<String, Long> ends = new TreeMap<>();

    /** {@code servers} has the names of the nodes by id. */
    Subjects(Map<Integer, String> servers) {
        this.servers = servers;
        Stream.of(Kind.values()).forEach(kind -> subjects.put(kind, new TreeMap<>()));
    }

    /** Adds a log line or a fault. */
    void add(long nanos, String node, String text) {
        Matcher named = OF_SUBJECT.matcher(text);
        if (named.matches()) {
            add(get(requireNonNull(PREFIXES.get(named.group(1))), named.group(2)), nanos, node, named.group(3));
        } else if (OF_METADATA.matcher(text).lookingAt()) {
            add(get(Kind.PARTITION, METADATA_LOG), nanos, node, text.substring(text.indexOf(' ') + 1));
        } else if (OF_SECURITY.matcher(text).lookingAt()) {
            security().events.add(new Event(nanos, node, text, 1));
        } else if (!NOISE.matcher(text).lookingAt()) {
            // The directories are removed from file names.
            mentioned(Kind.PARTITION, text).findFirst().ifPresentOrElse(
                    partition -> append(partition.events, new Event(nanos, node,
                            text.replaceAll("\\S*/" + Pattern.quote(partition.name) + "/", ""), 1)),
                    () -> append(eventsOf(node), new Event(nanos, node, text, 1)));
        }
    }

    private void add(Subject subject, long nanos, String node, String text) {
        if (subject.kind != Kind.PARTITION) {
            subject.events.add(new Event(nanos, node, text, 1));
            if (subject.kind == Kind.TRANSACTION) {
                mentioned(Kind.PARTITION, text).forEach(partition -> partition.transactionalIds.add(subject.name));
            }
            return;
        }
        append(subject.events, new Event(nanos, node, text + lost(subject.name + " on " + node, text), 1));
        subject.replicas.add(node, nanos);
        if (text.contains(LEADS)) {
            subject.leaders.set(List.of(node), nanos);
        }
    }

    /** Adds a change of the committed metadata. */
    void add(long nanos, MetadataImage before, MetadataImage after) {
        ClusterChanges.forEachChange(before, after, new ClusterChanges.Listener() {
            @Override
            public void onBroker(int brokerId, String what) {
                append(eventsOf(server(brokerId)), new Event(nanos, "", "broker " + brokerId + " " + what, 1));
            }

            @Override
            public void onPartition(TopicImage topic, int partition, String what) {
                Subject subject = get(Kind.PARTITION, topic.name() + "-" + partition);
                append(subject.events, new Event(nanos, "", what, 1));
                List<String> nodes = new ArrayList<>();
                requireNonNull(topic.partition(partition)).replicas().forEach(id -> nodes.add(server(id)));
                subject.replicas.set(nodes, nanos);
            }
        });
    }

    private String server(int id) {
        return servers.getOrDefault(id, "node " + id);
    }

    /** A note if a replica has fewer records than before. */
    private String lost(String replica, String text) {
        Matcher end = END.matcher(text);
        if (!end.find()) {
            return "";
        }
        long now = Long.parseLong(end.group(1));
        Long before = ends.put(replica, now);
        return before == null || before <= now ? "" : ", " + (before - now) + EventSelection.LOST;
    }

    /** Appends an event, or counts it as a repetition of the last one. */
    private static void append(Deque<Event> known, Event event) {
        Event last = known.peekLast();
        if (last != null && last.node().equals(event.node())
                && event.nanos() - last.nanos() < (event.text().startsWith(CLOSED) ? CLOSED_NANOS : REPEATED_NANOS)) {
            boolean same = last.text().equals(event.text());
            if (same || isLike(last.text(), event.text())) {
                known.removeLast();
                known.add(new Event(last.nanos(), last.node(), same || last.text().endsWith(OTHERS) ? last.text()
                        : last.text() + OTHERS, last.times() + 1));
                return;
            }
        }
        known.add(event);
    }

    /** Whether two events only differ in the files or addresses that they name. */
    private static boolean isLike(String text, String other) {
        String known = text.endsWith(OTHERS) ? text.substring(0, text.length() - OTHERS.length()) : text;
        return known.startsWith(CLOSED) && other.startsWith(CLOSED)
                || PATHS.matcher(known).replaceAll("").equals(PATHS.matcher(other).replaceAll(""));
    }

    /** A subject; it has no events if it is new. */
    Subject get(Kind kind, String name) {
        return of(kind).computeIfAbsent(name, unseen -> new Subject(kind, name));
    }

    /** The subject of all ACLs, credentials and quotas. */
    Subject security() {
        return get(Kind.SECURITY, SECURITY);
    }

    /** The known subjects of a kind, by name. */
    Map<String, Subject> of(Kind kind) {
        return requireNonNull(subjects.get(kind));
    }

    /** The known subjects of a kind that a text names. */
    Stream<Subject> mentioned(Kind kind, String text) {
        return NAME.matcher(text).results().map(MatchResult::group).filter(of(kind)::containsKey)
                .map(name -> get(kind, name));
    }

    /** The partition in which the coordinator of a group or transactional id keeps it, if its topic exists. */
    Optional<Subject> coordinatorPartition(Subject subject) {
        String prefix = subject.kind == Kind.GROUP ? "__consumer_offsets-" : "__transaction_state-";
        int partitions = (int) of(Kind.PARTITION).keySet().stream().filter(name -> name.startsWith(prefix)).count();
        return partitions == 0 ? Optional.empty() : Optional.ofNullable(
                of(Kind.PARTITION).get(prefix + CoordinatorRuntime.partitionFor(subject.name, partitions)));
    }

    /** The names of all machines with events of their own. */
    Collection<String> nodes() {
        return byNode.keySet();
    }

    /** Whether a machine is a node of the cluster, not a client. */
    boolean isServer(String node) {
        return servers.containsValue(node);
    }

    /** Whether an event is a fault of links to clients only. */
    boolean isOfClientLinks(Event event) {
        return event.text().startsWith("link ") && servers.values().stream().noneMatch(event.text()::contains);
    }

    /** The events of a machine that name no subject. */
    Deque<Event> eventsOf(String node) {
        return byNode.computeIfAbsent(node, unseen -> new ArrayDeque<>());
    }
}
