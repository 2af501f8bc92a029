package dev.seedlog.node;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.node.ProcessRole;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Describes a cluster's nodes and their roles, and derives each node's settings from that layout. Used by tests, the
 * simulator, {@code seedlog cluster} and {@code seedlog storm}. A topology contains no network addresses; the caller
 * passes those to {@link #settings}.
 *
 * @param members the nodes, each with its own id
 * @param hasDynamicVoters whether the first controller starts as the only voter and others are added later (KIP-853);
 *     otherwise all controllers are voters from the start
 */
public record Topology(List<Member> members, boolean hasDynamicVoters) {

    /** The controller listener name. All other listeners are broker listeners. */
    public static final String CONTROLLER_LISTENER = "CONTROLLER";

    /** The setting that lists static voters. */
    public static final String STATIC_VOTERS = "controller.quorum.voters";

    /** The setting by which nodes find dynamic voters. */
    public static final String BOOTSTRAP_CONTROLLERS = "controller.quorum.bootstrap.servers";

    private static final int MAX_DEFAULT_REPLICAS = 3;

    /**
     * A node.
     *
     * @param id its {@code node.id}
     * @param roles one role or both
     */
    public record Member(int id, Set<ProcessRole> roles) {

        /** Copies the roles, and rejects a node without any. */
        public Member {
            if (roles.isEmpty()) {
                throw new IllegalArgumentException("node " + id + " has no role: make it a broker or a controller");
            }
            roles = Collections.unmodifiableSet(EnumSet.copyOf(roles));
        }

        /** Whether the node has a role. */
        public boolean is(ProcessRole role) {
            return roles.contains(role);
        }

        /** Whether the node serves clients. */
        public boolean isBroker() {
            return is(ProcessRole.BROKER);
        }

        /** Whether the node can vote in the metadata quorum. */
        public boolean isController() {
            return is(ProcessRole.CONTROLLER);
        }

        private String processRoles() {
            return join(List.copyOf(roles), role -> role.name().toLowerCase(Locale.ROOT));
        }

        @Override
        public String toString() {
            return id + " (" + processRoles() + ")";
        }
    }

    /**
     * A listener of a node.
     *
     * @param name its name, such as {@code PLAINTEXT}
     * @param bound the address at which the node listens
     * @param advertised the address to which others connect; it differs behind a proxy
     */
    public record Listener(String name, HostPort bound, HostPort advertised) {

        /** Creates a listener that advertises its bound address. */
        public Listener(String name, HostPort address) {
            this(name, address, address);
        }

        /** The role that serves this listener. */
        public ProcessRole role() {
            return name.equals(CONTROLLER_LISTENER) ? ProcessRole.CONTROLLER : ProcessRole.BROKER;
        }
    }

    /** Copies the nodes, and rejects an id that occurs twice. */
    public Topology {
        members = List.copyOf(members);
        if (members.stream().map(Member::id).distinct().count() < members.size()) {
            throw new IllegalArgumentException("two nodes have the same id: " + members);
        }
    }

    /** Creates a static quorum topology in which every node is both broker and controller. Node ids start at 1. */
    public static Topology combined(int nodes) {
        return of(nodes, nodes, nodes);
    }

    /** Creates a static quorum topology with dedicated controllers and brokers. Ids start at 1, controllers first. */
    public static Topology separate(int controllers, int brokers) {
        return of(controllers, brokers, 0);
    }

    /**
     * Creates a static quorum topology. Node ids start at 1 and are assigned to controller-only nodes first, then to
     * combined nodes, and then to broker-only nodes.
     *
     * @param combined the number of nodes that count both as a controller and as a broker
     * @throws IllegalArgumentException if there is no controller, or more combined nodes than controllers or brokers
     */
    public static Topology of(int controllers, int brokers, int combined) {
        if (controllers < 1 || combined < 0 || combined > Math.min(controllers, brokers)) {
            throw new IllegalArgumentException("no cluster has " + controllers + " controllers and " + brokers
                    + " brokers, of which " + combined + " are combined");
        }
        List<Member> members = new ArrayList<>();
        for (int id = 1; id <= controllers + brokers - combined; id++) {
            Set<ProcessRole> roles = EnumSet.noneOf(ProcessRole.class);
            if (id <= controllers) {
                roles.add(ProcessRole.CONTROLLER);
            }
            if (id > controllers - combined) {
                roles.add(ProcessRole.BROKER);
            }
            members.add(new Member(id, roles));
        }
        return new Topology(members, false);
    }

    /** The same nodes with dynamic voters. */
    public Topology withDynamicVoters() {
        return new Topology(members, true);
    }

    /** The nodes that serve clients. */
    public List<Member> brokers() {
        return members.stream().filter(Member::isBroker).toList();
    }

    /** The nodes that can vote. */
    public List<Member> controllers() {
        return members.stream().filter(Member::isController).toList();
    }

    /**
     * The node with this id.
     *
     * @throws IllegalArgumentException if there is none
     */
    public Member member(int id) {
        return members.stream()
                .filter(member -> member.id() == id)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no node " + id + ", only " + members));
    }

    /** Whether the cluster is one node. */
    public boolean isSingleNode() {
        return members.size() == 1;
    }

    /** Returns 3, or the number of brokers if that is smaller, but at least 1. */
    public int defaultReplicationFactor() {
        return Math.max(1, Math.min(brokers().size(), MAX_DEFAULT_REPLICAS));
    }

    /**
     * The largest {@code min.insync.replicas} that still allows writes with one replica down, given the default
     * replication factor; at least 1.
     */
    public int defaultMinInSyncReplicas() {
        return Math.max(1, defaultReplicationFactor() - 1);
    }

    /** Returns replication settings for the internal topics. Kafka's defaults would require at least three brokers. */
    public Map<String, String> internalTopicSettings() {
        Map<String, String> settings = new TreeMap<>();
        settings.put("offsets.topic.replication.factor", String.valueOf(defaultReplicationFactor()));
        settings.put("transaction.state.log.replication.factor", String.valueOf(defaultReplicationFactor()));
        settings.put("transaction.state.log.min.isr", String.valueOf(defaultMinInSyncReplicas()));
        return settings;
    }

    /** Returns whether the node bootstraps the quorum and so must be formatted first. Other nodes join the quorum. */
    public boolean needsFormat(Member member) {
        return hasDynamicVoters ? member.equals(controllers().get(0)) : member.isController();
    }

    /**
     * Returns a node's id, role, listener and quorum settings.
     *
     * @param listeners returns each node's listeners, with the client listener first. Listeners for a role that the
     *     node does not have are ignored
     * @return a new mutable map
     * @throws IllegalArgumentException if a controller has no listener named {@value #CONTROLLER_LISTENER}
     */
    public Map<String, String> settings(Member member, Function<Member, List<Listener>> listeners) {
        List<Listener> own = listeners.apply(member).stream()
                .filter(listener -> member.is(listener.role()))
                .toList();
        Map<String, String> settings = new TreeMap<>();
        settings.put("node.id", String.valueOf(member.id()));
        settings.put("process.roles", member.processRoles());
        settings.put("controller.listener.names", CONTROLLER_LISTENER);
        settings.put("listeners", join(own, listener -> listener.name() + "://" + listener.bound()));
        if (own.stream().anyMatch(listener -> !listener.advertised().equals(listener.bound()))) {
            settings.put("advertised.listeners", join(own, each -> each.name() + "://" + each.advertised()));
        }
        settings.put(
                hasDynamicVoters ? BOOTSTRAP_CONTROLLERS : STATIC_VOTERS,
                join(controllers(), voter -> voter(voter, listeners.apply(voter))));
        return settings;
    }

    private String voter(Member controller, List<Listener> listeners) {
        for (Listener listener : listeners) {
            if (listener.role() == ProcessRole.CONTROLLER) {
                return (hasDynamicVoters ? "" : controller.id() + "@") + listener.advertised();
            }
        }
        throw new IllegalArgumentException("node " + controller + " needs a listener named " + CONTROLLER_LISTENER);
    }

    private static <T> String join(List<T> items, Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return "nodes " + members + " with " + (hasDynamicVoters ? "dynamic" : "static") + " voters";
    }
}
