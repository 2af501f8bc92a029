package dev.seedlog.sim.plan;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.env.RandomSource;
import dev.seedlog.metadata.MinIsr;
import dev.seedlog.node.Topology;
import dev.seedlog.node.Topology.Listener;
import dev.seedlog.node.Topology.Member;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The topology of a simulated cluster, including node addresses and randomly generated cluster settings.
 *
 * @param nodes the nodes and their roles
 * @param replicas the replication factor
 * @param replication the replication settings
 * @param portChangingController the id of the controller that may change its port on restart, or 0. Only one controller
 *     may do so, because voters locate each other by the addresses in the metadata log
 * @param racks the number of racks, or 0
 * @param roles the settings that differ between brokers and controllers
 * @param kafkaPercent the probability that a node imitates Apache Kafka, evaluated each time the node starts
 */
public record SimTopology(Topology nodes, int replicas, Map<String, String> replication,
        int portChangingController, int racks, @Nullable RoleSettings roles, int kafkaPercent) {

    /** One node with both roles. */
    public static final SimTopology SOLE = new SimTopology(Topology.combined(1), 1, Map.of());

    private static final int CLIENT_PORT = 9092;
    private static final int CONTROLLER_PORT = 9093;
    private static final int OTHER_CONTROLLER_PORT = 9094;
    private static final int MORE_FETCHERS_PERCENT = 15;
    private static final int UNCONTROLLED_SHUTDOWN_PERCENT = 10;
    private static final int AUTO_JOIN_PERCENT = 20;
    private static final String DEFAULT_REPLICAS = "default.replication.factor";
    private static final String MIN_ISR = "min.insync.replicas";
    private static final String AUTO_JOIN = "controller.quorum.auto.join.enable";

    /** Nodes without racks, whose controllers keep their ports. */
    public SimTopology(Topology nodes, int replicas, Map<String, String> replication) {
        this(nodes, replicas, replication, 0, 0, null, 0);
    }

    /** Copies the settings. */
    public SimTopology {
        replication = Collections.unmodifiableMap(new TreeMap<>(replication));
    }

    /** This topology with another configuration for replication. A null value removes it. */
    public SimTopology withReplication(String key, @Nullable String value) {
        Map<String, String> more = new TreeMap<>(replication);
        more.compute(key, (same, replaced) -> value);
        return new SimTopology(nodes, replicas, more, portChangingController, racks, roles, kafkaPercent);
    }

    /** The nodes. */
    public List<Member> members() {
        return nodes.members();
    }

    /** Whether voters are dynamic (KIP-853). */
    public boolean changingVoters() {
        return nodes.hasDynamicVoters();
    }

    /** Whether controllers make themselves voters. */
    boolean hasAutoJoin() {
        return replication.containsKey(AUTO_JOIN);
    }

    /** Generates a topology. Nodes combine both roles where the cluster would otherwise exceed seven nodes. */
    static SimTopology generate(Focus focus, RandomSource random) {
        boolean sole = focus.includes(Choice.SINGLE_NODE, random);
        int controllers = focus.pick(Choice.CONTROLLERS, random);
        int brokers = focus.pick(Choice.BROKERS, random);
        int combined = random.nextInt(1 + Math.min(controllers, brokers));
        if (sole) {
            return SOLE;
        }
        if (!focus.includes(Choice.COMBINED_ROLES, random.fork("combined roles"))) {
            combined = 0;
        }
        combined = Math.max(combined, Math.min(controllers, controllers + brokers - 7));
        return replicated(focus, random, Topology.of(controllers, brokers, combined));
    }

    /** Replicates partitions in most clusters with several brokers. */
    private static SimTopology replicated(Focus focus, RandomSource random, Topology nodes) {
        boolean wanted = focus.includes(Choice.REPLICATED, random);
        int replicas = Math.min(nodes.brokers().size(), focus.pick(Choice.REPLICAS, random));
        Map<String, String> settings = replicationFactors(replicas);
        settings.put(MIN_ISR, String.valueOf(1 + random.nextInt(2)));
        int lagMs = 1_000 * (2 + random.nextInt(20));
        settings.put("replica.lag.time.max.ms", String.valueOf(lagMs));
        settings.put("replica.fetch.backoff.ms", String.valueOf(100 + random.nextInt(1_000)));
        settings.put("leader.imbalance.check.interval.seconds", String.valueOf(2 + random.nextInt(30)));
        // An idle follower must fetch often enough to stay in the ISR.
        int waitMs = Math.max(500, Math.min(2_500, lagMs / (2 + random.nextInt(7))));
        settings.put("replica.fetch.wait.max.ms", String.valueOf(waitMs));
        settings.put("replica.socket.timeout.ms", "10000");
        if (random.fork("fetchers").nextInt(100) < MORE_FETCHERS_PERCENT) {
            settings.put("num.replica.fetchers", "5");
        }
        if (focus.includes(Choice.AUTHENTICATION, random.fork("logins"))) {
            settings.putAll(InterBrokerAuthentication.SETTINGS);
            if (random.fork("kerberos").nextInt(2) == 0) {
                InterBrokerAuthentication.useKerberos(settings);
            } else if (random.fork("oauth").nextInt(2) == 0) {
                InterBrokerAuthentication.useOAuth(settings);
            }
        }
        if (random.fork("shutdown").nextInt(100) < UNCONTROLLED_SHUTDOWN_PERCENT) {
            settings.put("controlled.shutdown.enable", "false");
        }
        return wanted && replicas > 1 ? new SimTopology(nodes, replicas, settings)
                : new SimTopology(nodes, 1, Map.of());
    }

    static Map<String, String> replicationFactors(int replicas) {
        Map<String, String> settings = new TreeMap<>();
        settings.put(DEFAULT_REPLICAS, String.valueOf(replicas));
        settings.put("offsets.topic.replication.factor", String.valueOf(replicas));
        settings.put("transaction.state.log.replication.factor", String.valueOf(replicas));
        settings.put("transaction.state.log.min.isr", replicas > 2 ? "2" : "1");
        return settings;
    }

    /** This topology without the replication settings that have the same effect if they are unset. */
    SimTopology withUnsetDefaults() {
        boolean hasDefaultMinIsr = String.valueOf(MinIsr.UNSET.forReplicas(replicas)).equals(replication.get(MIN_ISR));
        SimTopology unset = hasDefaultMinIsr ? withReplication(MIN_ISR, null) : this;
        // With role-specific defaults, a check expects exact numbers even while brokers are being added or removed.
        return roles == null ? unset.withReplication(DEFAULT_REPLICAS, null) : unset;
    }

    /** The {@code min.insync.replicas} of topics without their own value. */
    public MinIsr minIsr() {
        String value = replication.get(MIN_ISR);
        return value == null ? MinIsr.UNSET : MinIsr.of(Integer.parseInt(value));
    }

    /** The replication of this topology on other nodes, as far as their brokers allow. They have no racks. */
    SimTopology on(Topology others) {
        int fitting = Math.min(replicas, others.brokers().size());
        Map<String, String> settings = new TreeMap<>(replication);
        if (fitting < replicas) {
            settings.putAll(replicationFactors(fitting));
        }
        return new SimTopology(others, fitting, settings).withKafkaPercent(kafkaPercent);
    }

    /** Gives some clusters with several controllers dynamic voters. */
    SimTopology generateVoters(Focus focus, RandomSource random) {
        boolean changing = focus.includes(Choice.DYNAMIC_VOTERS, random);
        boolean moving = random.nextInt(2) == 0;
        int controllers = nodes.controllers().size();
        int mover = moving ? 1 + random.nextInt(controllers) : 0;
        if (!changing || controllers == 1) {
            return this;
        }
        SimTopology dynamic =
                new SimTopology(nodes.withDynamicVoters(), replicas, replication, mover, racks, roles, kafkaPercent);
        // A controller that changes its port may become a voter only if there are enough other voters. The simulated
        // operator ensures that.
        return !moving && random.nextInt(100) < AUTO_JOIN_PERCENT ? dynamic.withReplication(AUTO_JOIN, "true")
                : dynamic;
    }

    /** Gives some replicated clusters racks, where consumers fetch from followers. */
    SimTopology generateRacks(Focus focus, RandomSource random) {
        boolean wanted = focus.includes(Choice.RACK_AWARENESS, random);
        int count = focus.pick(Choice.RACKS, random);
        return wanted && replicas > 1
                ? new SimTopology(nodes, replicas, replication, portChangingController, count, roles, kafkaPercent)
                : this;
    }

    /** Gives brokers and controllers different configurations if no node has both roles. */
    SimTopology generateRoles(Focus focus, RandomSource random) {
        RoleSettings generated = RoleSettings.generate(random, nodes.brokers().size(), replicas);
        return members().stream().allMatch(each -> each.roles().size() == 1)
                && focus.includes(Choice.ROLE_DEFAULTS, random) ? withRoles(generated) : this;
    }

    /** This topology with differences between brokers and controllers. */
    public SimTopology withRoles(RoleSettings others) {
        return new SimTopology(nodes, replicas, replication, portChangingController, racks, others, kafkaPercent);
    }

    SimTopology withKafkaPercent(int percent) {
        return new SimTopology(nodes, replicas, replication, portChangingController, racks, roles, percent);
    }

    /** Whether nodes may imitate Kafka. The cluster then has only Kafka's guarantees. */
    public boolean isMixed() {
        return kafkaPercent > 0;
    }

    /** Whether there is a single node. */
    public boolean isSole() {
        return nodes.isSingleNode();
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
        Map<String, String> settings =
                nodes.settings(member, each -> listeners(each, each.equals(member) ? controllerPort : CONTROLLER_PORT));
        if (isSole()) {
            // Without voters the node formats itself, as in a plain "seedlog start".
            settings.remove(Topology.STATIC_VOTERS);
            settings.remove(Topology.BOOTSTRAP_CONTROLLERS);
        } else if (changingVoters()) {
            settings.put(Topology.BOOTSTRAP_CONTROLLERS,
                    nodes.controllers().stream().map(this::controllerAddresses).collect(Collectors.joining(",")));
        }
        if (racks > 0) {
            settings.put("broker.rack", "rack-" + member.id() % racks);
            settings.put("replica.selector.class", NodeConfig.RACK_AWARE_SELECTOR);
        }
        if (replicas != nodes.defaultReplicationFactor()) {
            settings.put(DEFAULT_REPLICAS, String.valueOf(replicas));
        }
        settings.putAll(replication);
        if (!member.isController()) {
            settings.remove(AUTO_JOIN);
        }
        if (roles != null) {
            roles.applyTo(member, settings);
        }
        return settings;
    }

    private List<Listener> listeners(Member member, int controllerPort) {
        List<Listener> listeners = new ArrayList<>();
        // If the listener's host is empty, the broker advertises the simulated host's name.
        listeners.add(new Listener("PLAINTEXT", new HostPort("", CLIENT_PORT)));
        if (replication.containsKey(InterBrokerAuthentication.LISTENER_KEY)) {
            listeners.add(InterBrokerAuthentication.listener(host(member)));
        }
        listeners.add(new Listener(Topology.CONTROLLER_LISTENER, new HostPort(host(member), controllerPort)));
        return listeners;
    }

    /** Every address that a controller may have during the run. */
    private String controllerAddresses(Member controller) {
        String first = host(controller) + ":" + CONTROLLER_PORT;
        return controller.id() == portChangingController ? first + "," + host(controller) + ":" + OTHER_CONTROLLER_PORT
                : first;
    }

    /** Whether a node has to be formatted before its first start. */
    boolean wantsFormat(Member member) {
        return nodes.needsFormat(member) && (changingVoters() || !isSole());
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
