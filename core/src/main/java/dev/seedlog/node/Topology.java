package dev.seedlog.node;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.ProcessRole;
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
 * The nodes of a cluster with their roles, and the settings that follow from them. Tests, the simulator, {@code seedlog
 * cluster} and {@code seedlog storm} all describe their clusters with it. A topology has no addresses: the caller
 * passes them to {@link #settings}.
 *
 * @param members the nodes, each with its own id
 * @param hasDynamicVoters whether the first controller starts as the only voter and others are added later (KIP-853);
 *     otherwise all controllers are voters from the start
 */
public record Topology(List<Member> members, boolean hasDynamicVoters) {

    /** The name of the listener of controllers. All other listeners belong to brokers. */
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

        /** A listener that is reached at its own address. */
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

    /** So many nodes with both roles, with ids from 1 and static voters. */
    public static Topology combined(int nodes) {
        return of(nodes, nodes, nodes);
    }

    /** Nodes with one role each and static voters. The controllers have the first ids, from 1. */
    public static Topology separate(int controllers, int brokers) {
        return of(controllers, brokers, 0);
    }

    /**
     * Nodes with ids from 1 and static voters: first the pure controllers, then the nodes with both roles, then the
     * pure brokers.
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

    /** Three replicas, or one on each broker if there are fewer. */
    public int defaultReplicationFactor() {
        return Math.max(1, Math.min(brokers().size(), MAX_DEFAULT_REPLICAS));
    }

    /** The largest {@code min.insync.replicas} with which the default replicas accept writes while one is down. */
    public int defaultMinInSyncReplicas() {
        return Math.max(1, defaultReplicationFactor() - 1);
    }

    /** The replication of the internal topics. With Kafka's defaults, they could not be created on fewer brokers. */
    public Map<String, String> internalTopicSettings() {
        Map<String, String> settings = new TreeMap<>();
        settings.put("offsets.topic.replication.factor", String.valueOf(defaultReplicationFactor()));
        settings.put("transaction.state.log.replication.factor", String.valueOf(defaultReplicationFactor()));
        settings.put("transaction.state.log.min.isr", String.valueOf(defaultMinInSyncReplicas()));
        return settings;
    }

    /** Whether a node founds the quorum, and so must be formatted before its first start. The others join it. */
    public boolean needsFormat(Member member) {
        return hasDynamicVoters ? member.equals(controllers().get(0)) : member.isController();
    }

    /**
     * The settings that give a node its place in the cluster: id, roles, listeners and voters.
     *
     * @param listeners the listeners of each node, the one for clients first. A node ignores those of a role that it
     *     does not have
     * @return a new map, to which the caller may add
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
