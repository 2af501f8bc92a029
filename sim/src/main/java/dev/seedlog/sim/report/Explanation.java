package dev.seedlog.sim.report;

import static java.util.Objects.requireNonNull;

import dev.seedlog.sim.report.Subject.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the events that may explain a violation: those of its subjects, of what they depend on, and of the nodes while
 * they served them. An {@link EventSelection} then makes them fit on a screen.
 */
final class Explanation {

    private static final Pattern OF_QUORUM = Pattern.compile("invariant (quorum|raft)-|metadata quorum");
    /** The kinds of violations of security, and the starts of the changes that they depend on. */
    private static final Map<String, String> SECURITY_CHANGES = Map.of("acl-ignored", "ACL", "denied-read", "ACL",
            "denied-wrongly", "ACL", "login-rejected", "Credential", "wrong-password", "Credential", "quota-exceeded",
            "Quota", "throttled-too-long", "Quota");
    private static final Pattern OF_GROUP = Pattern.compile("\\b(?:group|member of) ([A-Za-z0-9._-]+)");
    private static final Pattern OF_TRANSACTION = Pattern.compile("\\btransactional id ([A-Za-z0-9._-]+)");
    private static final Pattern PRODUCER = Pattern.compile("\\bproducer \\d+, epoch \\d+");
    /** The events of a coordinator's partition that matter to its groups and transactions. */
    private static final Pattern OF_COORDINATOR =
            Pattern.compile("^coordinator |^compacted |-> none|" + Subjects.LEADS + "|" + EventSelection.LOST);
    private static final Pattern OF_CLEANUP = Pattern.compile("cleanup|retention|compact|clean|insync|unclean");

    private final Subjects all;
    private final Violation violation;
    private final List<Subject> subjects;
    /** Which nodes served the subjects at which times. */
    private final List<BiPredicate<String, Long>> roles = new ArrayList<>();

    Explanation(Subjects all, Violation violation) {
        this.all = all;
        this.violation = violation;
        this.subjects = findSubjects();
    }

    /** The subjects that the violation is about; none if it is about the whole cluster. */
    List<Subject> subjects() {
        return subjects;
    }

    private List<Subject> findSubjects() {
        String what = violation.what();
        if (OF_QUORUM.matcher(what).find()) {
            return List.of(all.get(Kind.PARTITION, Subjects.METADATA_LOG));
        }
        if (SECURITY_CHANGES.containsKey(violation.kind())) {
            return List.of(all.security());
        }
        return named(OF_GROUP, Kind.GROUP).or(() -> named(OF_TRANSACTION, Kind.TRANSACTION))
                .or(() -> all.mentioned(Kind.GROUP, violation.subject()).findFirst()).or(this::partition).map(List::of)
                .orElseGet(() -> what.contains("transaction") ? List.copyOf(all.of(Kind.TRANSACTION).values())
                        : List.of());
    }

    private Optional<Subject> named(Pattern pattern, Kind kind) {
        return pattern.matcher(violation.what()).results().flatMap(name -> all.mentioned(kind, name.group(1)))
                .findFirst();
    }

    private Optional<Subject> partition() {
        return violation.subject().isEmpty() ? all.mentioned(Kind.PARTITION, violation.what()).findFirst()
                : Optional.of(all.get(Kind.PARTITION, violation.subject()));
    }

    /**
     * The selected events.
     *
     * @param calls client operations, which are always shown
     * @param explained the events of earlier excerpts; it gets those of this one
     */
    Excerpt excerpt(List<Event> calls, Set<Event> explained) {
        EventSelection selection = new EventSelection(located(), calls, explained);
        roles.add((node, nanos) -> node.equals(Timeline.NEMESIS) || subjects.isEmpty() && all.isServer(node));
        for (Subject subject : subjects) {
            switch (subject.kind) {
                case GROUP -> addGroup(selection, subject);
                case TRANSACTION -> addTransactions(selection, subject);
                case SECURITY -> addSecurity(selection, subject);
                default -> addPartition(selection, subject);
            }
        }
        for (String node : all.nodes()) {
            selection.addOfNode(all.eventsOf(node).stream()
                    .filter(event -> !all.isOfClientLinks(event) && !isOtherRejection(event.text())
                            && roles.stream().anyMatch(role -> role.test(node, event.nanos()))));
        }
        return selection.excerpt(subjects.size() > 1 ? "the transactions"
                : subjects.isEmpty() ? "" : subjects.get(0).title());
    }

    /** Whether a node has rejected a client that has nothing to do with the violation. */
    private boolean isOtherRejection(String text) {
        String api = violation.what().split(" ", 2)[0];
        return !subjects.isEmpty() && Routine.REJECTIONS.has(text) && !text.contains("(" + api + " of client ");
    }

    /** The producer and epoch that the violation names, or an empty string. */
    private String producer() {
        Matcher named = PRODUCER.matcher(violation.what());
        return named.find() ? named.group() : "";
    }

    /** The violation at the time of the producer epoch that it names. Markers are only checked at the end of a run. */
    private Violation located() {
        if (producer().isEmpty()) {
            return violation;
        }
        Predicate<String> namesIt = Pattern.compile(producer() + "\\b").asPredicate();
        LongSummaryStatistics nanos = all.of(Kind.TRANSACTION).values().stream().flatMap(each -> each.events.stream())
                .filter(event -> namesIt.test(event.text())).mapToLong(Event::nanos).summaryStatistics();
        return nanos.getCount() == 0 ? violation
                : new Violation(violation.kind(), violation.subject(), violation.what(),
                        nanos.getMin(), nanos.getMax(), List.of());
    }

    private void addPartition(EventSelection selection, Subject partition) {
        add(selection, partition, text -> true);
        // Each node has the metadata log from its start.
        roles.add(partition.name.equals(Subjects.METADATA_LOG) ? (node, nanos) -> all.isServer(node)
                : partition.replicas::has);
        String topic = partition.name.substring(0, Math.max(0, partition.name.lastIndexOf('-')));
        add(selection, all.get(Kind.TOPIC, topic),
                OF_CLEANUP.asPredicate().and(text -> !text.endsWith("default -> -1")));
        add(selection, all.security(), text -> text.contains(" " + topic + " "));
        transactionsOf(partition).filter(writer -> writer.mentions(producer()))
                .forEach(each -> addTransactions(selection, each));
    }

    private Stream<Subject> transactionsOf(Subject partition) {
        return partition.transactionalIds.stream().map(id -> all.get(Kind.TRANSACTION, id));
    }

    private void addGroup(EventSelection selection, Subject group) {
        String partition = partition().map(each -> " of " + each.name + " ").orElse("");
        add(selection, group, text -> !Routine.COMMITS.has(text) || (text + " ").contains(partition));
        addCoordinator(selection, group);
        // The id of a member starts with that of its client, which is the name of its machine.
        all.nodes().stream().filter(node -> !all.isServer(node) && group.mentions(" " + node + "-"))
                .forEach(member -> roles.add((node, nanos) -> node.equals(member)));
        if (group.mentions(" in a transaction")) {
            all.coordinatorPartition(group).stream().flatMap(this::transactionsOf)
                    .forEach(writer -> addTransactions(selection, writer));
        }
    }

    private void addTransactions(EventSelection selection, Subject writer) {
        add(selection, writer, text -> true);
        addCoordinator(selection, writer);
    }

    private void addCoordinator(EventSelection selection, Subject subject) {
        all.coordinatorPartition(subject).ifPresent(partition -> {
            add(selection, partition, OF_COORDINATOR.asPredicate());
            roles.add(partition.mentions(EventSelection.LOST) ? partition.replicas::has : partition.leaders::has);
        });
    }

    /** Every node decides by its own copy of the metadata. */
    private void addSecurity(EventSelection selection, Subject security) {
        add(selection, security, text -> text.startsWith(requireNonNull(SECURITY_CHANGES.get(violation.kind()))));
        add(selection, all.get(Kind.PARTITION, Subjects.METADATA_LOG),
                text -> text.contains(" elected ") || text.startsWith("loaded "));
        roles.add((node, nanos) -> all.isServer(node));
    }

    /** Events name their subject, unless it is the only one of the violation. */
    private void add(EventSelection selection, Subject subject, Predicate<String> isRelevant) {
        boolean isEvident = subjects.equals(List.of(subject)) || subject.kind == Kind.SECURITY;
        selection.add(subject.events.stream().filter(event -> isRelevant.test(event.text())),
                isEvident ? "" : subject.title() + ": ");
    }
}
