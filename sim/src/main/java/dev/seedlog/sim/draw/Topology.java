package dev.seedlog.sim.draw;

import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.base.config.ProcessRole;
import dev.seedlog.env.RandomSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The nodes of a run.
 *
 * @param members the nodes
 * @param replicas the replication factor
 * @param replication the configurations for replication
 * @param changingVoters whether voters are dynamic (KIP-853); the first controller then starts alone
 * @param movingController the controller that may change its port in a restart, or 0. Only one does, because voters
 *     find each other with the addresses in the log
 * @param racks the number of racks, or 0
 * @param roles configurations in which brokers differ from controllers, or null
 */
public record Topology(List<Member> members, int replicas, Map<String, String> replication,
        boolean changingVoters, int movingController, int racks, RoleSettings roles) {

    /** One node with both roles. */
    public static final Topology SOLE =
            new Topology(List.of(new Member(1, EnumSet.allOf(ProcessRole.class))), 1, Map.of());

    /** The configuration of static voters. */
    public static final String FIXED_VOTERS = "controller.quorum.voters";

    private static final int CLIENT_PORT = 9092;
    private static final int CONTROLLER_PORT = 9093;
    private static final int OTHER_CONTROLLER_PORT = 9094;
    private static final int SOLE_PERCENT = 50;
    private static final int REPLICATED_PERCENT = 75;
    private static final int CHANGING_PERCENT = 40;
    private static final int RACKS_PERCENT = 50;
    private static final int LOGINS_PERCENT = 30;

    /** Nodes with static voters. */
    public Topology(List<Member> members, int replicas, Map<String, String> replication) {
        this(members, replicas, replication, false);
    }

    /** Nodes without racks. */
    public Topology(List<Member> members, int replicas, Map<String, String> replication, boolean changingVoters) {
        this(members, replicas, replication, changingVoters, 0, 0, null);
    }

    /** Copies the collections. */
    public Topology {
        members = List.copyOf(members);
        replication = new TreeMap<>(replication);
    }

    /**
     * A node.
     *
     * @param id the node id
     * @param roles its roles
     */
    public record Member(int id, Set<ProcessRole> roles) {

        /** Whether the node has a role. */
        public boolean is(ProcessRole role) {
            return roles.contains(role);
        }
    }

    /**
     * Draws the nodes: a single one in half of the seeds, otherwise up to seven with one, three or five controllers.
     */
    static Topology draw(RandomSource random) {
        boolean sole = random.nextInt(100) < SOLE_PERCENT;
        int controllers = List.of(1, 3, 3, 3, 5).get(random.nextInt(5));
        int brokers = 1 + random.nextInt(4);
        int combined = random.nextInt(1 + Math.min(controllers, brokers));
        if (sole) {
            return SOLE;
        }
        combined = Math.max(combined, controllers + brokers - 7);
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
        return replicated(random, members, brokers);
    }

    /** Replicates partitions in most clusters with several brokers. */
    private static Topology replicated(RandomSource random, List<Member> members, int brokers) {
        boolean wanted = random.nextInt(100) < REPLICATED_PERCENT;
        int replicas = Math.min(brokers, 2 + random.nextInt(2));
        Map<String, String> settings = new TreeMap<>();
        settings.put("default.replication.factor", String.valueOf(replicas));
        settings.put("offsets.topic.replication.factor", String.valueOf(replicas));
        settings.put("transaction.state.log.replication.factor", String.valueOf(replicas));
        settings.put("transaction.state.log.min.isr", replicas > 2 ? "2" : "1");
        settings.put("min.insync.replicas", String.valueOf(1 + random.nextInt(2)));
        int lagMs = 1_000 * (2 + random.nextInt(20));
        settings.put("replica.lag.time.max.ms", String.valueOf(lagMs));
        settings.put("replica.fetch.backoff.ms", String.valueOf(100 + random.nextInt(1_000)));
        settings.put("leader.imbalance.check.interval.seconds", String.valueOf(2 + random.nextInt(30)));
        // An idle follower must fetch often enough to stay in the ISR.
        int waitMs = Math.max(500, Math.min(2_500, lagMs / (2 + random.nextInt(7))));
        settings.put("replica.fetch.wait.max.ms", String.valueOf(waitMs));
        settings.put("replica.socket.timeout.ms", "10000");
        if (random.fork("logins").nextInt(100) < LOGINS_PERCENT) {
            settings.putAll(NodeLogins.SETTINGS);
        }
        return wanted && replicas > 1 ? new Topology(members, replicas, settings)
                : new Topology(members, 1, Map.of());
    }

    /** Gives some clusters with several controllers dynamic voters. */
    Topology drawVoters(RandomSource random) {
        boolean changing = random.nextInt(100) < CHANGING_PERCENT;
        boolean moving = random.nextInt(2) == 0;
        int controllers = (int) members.stream().filter(each -> each.is(ProcessRole.CONTROLLER)).count();
        int mover = moving ? 1 + random.nextInt(controllers) : 0;
        return changing && controllers > 1 ? new Topology(members, replicas, replication, true, mover, racks, roles)
                : this;
    }

    /** Gives half of the clusters with replicas racks, where consumers fetch from followers. */
    Topology drawRacks(RandomSource random) {
        boolean wanted = random.nextInt(100) < RACKS_PERCENT;
        int count = 2 + random.nextInt(2);
        return wanted && replicas > 1
                ? new Topology(members, replicas, replication, changingVoters, movingController, count, roles)
                : this;
    }

    /** Gives brokers and controllers different configurations if no node has both roles. */
    Topology drawRoles(RandomSource random) {
        int brokers = (int) members.stream().filter(each -> each.is(ProcessRole.BROKER)).count();
        RoleSettings drawn = RoleSettings.draw(random, brokers, replicas);
        return members.stream().allMatch(each -> each.roles().size() == 1)
                ? new Topology(members, replicas, replication, changingVoters, movingController, racks, drawn) : this;
    }

    /** Whether there is a single node. */
    public boolean isSole() {
        return members.size() == 1;
    }

    /** The host name of a node. */
    public String host(Member member) {
        return isSole() ? "broker" : "node-" + member.id();
    }

    /**
     * The configurations for a node's roles.
     *
     * @param controllerPort the port of its controller listener
     */
    public Map<String, String> settings(Member member, int controllerPort) {
        Map<String, String> settings = new TreeMap<>();
        List<String> listeners = new ArrayList<>();
        if (member.is(ProcessRole.BROKER)) {
            // Clients are told the machine's name.
            listeners.add("PLAINTEXT://:" + CLIENT_PORT);
            if (replication.containsKey(NodeLogins.LISTENER_KEY)) {
                listeners.add(NodeLogins.listener(host(member)));
            }
        }
        if (member.is(ProcessRole.CONTROLLER)) {
            listeners.add("CONTROLLER://" + host(member) + ":" + controllerPort);
        }
        settings.put("listeners", String.join(",", listeners));
        if (racks > 0) {
            settings.put("broker.rack", "rack-" + member.id() % racks);
            settings.put("replica.selector.class", NodeConfig.RACK_AWARE_SELECTOR);
        }
        settings.putAll(replication);
        if (roles != null) {
            settings.putAll(roles.of(member));
        }
        if (!isSole()) {
            settings.put("node.id", String.valueOf(member.id()));
            settings.put("process.roles", member.roles().stream()
                    .map(role -> role.name().toLowerCase(Locale.ROOT)).collect(Collectors.joining(",")));
            settings.put(changingVoters ? "controller.quorum.bootstrap.servers" : FIXED_VOTERS, members.stream()
                    .filter(each -> each.is(ProcessRole.CONTROLLER))
                    .map(each -> (changingVoters ? "" : each.id() + "@") + host(each) + ":" + CONTROLLER_PORT
                            + (each.id() == movingController ? "," + host(each) + ":" + OTHER_CONTROLLER_PORT : ""))
                    .collect(Collectors.joining(",")));
        }
        return settings;
    }

    /** Whether a node has to be formatted before its first start. */
    boolean wantsFormat(Member member) {
        if (changingVoters) {
            return member.equals(members.stream().filter(each -> each.is(ProcessRole.CONTROLLER)).findFirst()
                    .orElseThrow());
        }
        return member.is(ProcessRole.CONTROLLER) && !isSole();
    }

    /** The other port of a controller that changes its port. */
    public static int otherControllerPort(int port) {
        return port == CONTROLLER_PORT ? OTHER_CONTROLLER_PORT : CONTROLLER_PORT;
    }

    /** The port of controller listeners. */
    public static int controllerPort() {
        return CONTROLLER_PORT;
    }

    public static int clientPort() {
        return CLIENT_PORT;
    }
}
