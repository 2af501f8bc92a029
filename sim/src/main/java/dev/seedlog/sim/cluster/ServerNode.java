package dev.seedlog.sim.cluster;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.ProcessRole;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ClusterFeatures;
import dev.seedlog.node.RecoverOptions;
import dev.seedlog.node.RecoverProgram;
import dev.seedlog.node.Topology;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.sim.draw.SimTopology;
import dev.seedlog.sim.draw.SwarmConfig;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.workload.GuestUser;
import dev.seedlog.sim.workload.hostile.HostileUser;
import dev.seedlog.simworld.DiskLosses;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A node under test: how it is started, and started again. */
public final class ServerNode {

    private static final long SECTOR_BYTES = 512;
    private static final String PROTOCOLS = "listener.security.protocol.map";

    private final Topology.Member member;
    private final SimNode node;
    private final NodeFactory factory;
    private final CommittedMetadata metadata;
    private final Map<String, String> settings;
    private final Totals totals;
    private final List<String> directories;
    private final ClusterFeatures features;
    private final int shards;
    private final SimTopology topology;
    private BooleanSupplier mayMove = () -> false;
    /** The number of registrations that its earlier processes sent. */
    private int formerRegistrations;
    private int controllerPort = SimTopology.controllerPort();

    ServerNode(SimWorld world, NodeFactory factory, SwarmConfig config, Topology.Member member,
            CommittedMetadata metadata, Totals totals) {
        this.factory = factory;
        this.metadata = metadata;
        this.member = member;
        this.totals = totals;
        this.features = config.features();
        this.settings = new TreeMap<>(config.node());
        topology = config.topology();
        settings.putAll(topology.settings(member, controllerPort));
        addListenerForUsers();
        shards = Integer.parseInt(settings.getOrDefault(SwarmConfig.SHARDS, "1"));
        node = world.node(config.topology().host(member));
        directories = config.logDirs();
        settings.put(SwarmConfig.LOG_DIRS, String.join(",", directories));
        directories.forEach(node.disk()::provide);
    }

    /** The address for clients. */
    public HostPort address() {
        return new HostPort(node.host(), SimTopology.clientPort());
    }

    /** Its number. */
    public int id() {
        return member.id();
    }

    /** Whether clients find it. */
    public boolean isBroker() {
        return member.is(ProcessRole.BROKER);
    }

    /** Whether it has a part in the metadata quorum. */
    public boolean isController() {
        return member.is(ProcessRole.CONTROLLER);
    }

    /** The address for other controllers. */
    public HostPort controllerAddress() {
        return new HostPort(node.host(), controllerPort);
    }

    /** Its controller may move as soon as there are enough others. */
    void mayMove(BooleanSupplier enoughOthers) {
        mayMove = enoughOthers;
    }

    /** From its next start on its controller listens at another port. */
    public void moveController() {
        controllerPort = SimTopology.otherControllerPort(controllerPort);
        settings.putAll(topology.settings(member, controllerPort));
        addListenerForUsers();
    }

    /** With an authorizer, brokers have another listener, where users log in. */
    private void addListenerForUsers() {
        if (settings.containsKey(SwarmConfig.AUTHORIZER) && isBroker()) {
            settings.merge("listeners", "GUESTS://" + topology.host(member) + ":" + GuestUser.PORT,
                    (known, guests) -> known + "," + guests);
            String others = topology.settings(member, controllerPort).getOrDefault(PROTOCOLS,
                    "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT");
            settings.put(PROTOCOLS, others + ",GUESTS:SASL_PLAINTEXT");
            settings.putIfAbsent("inter.broker.listener.name", "PLAINTEXT");
            settings.put("listener.name.guests.sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256");
            settings.put("listener.name.guests.plain.sasl.jaas.config",
                    "org.apache.kafka.common.security.plain.PlainLoginModule required user_" + GuestUser.NAME + "="
                            + GuestUser.PASSWORD + " user_" + HostileUser.NAME + "=" + HostileUser.PASSWORD
                            + " user_" + HostileUser.FORMER_READER + "=" + HostileUser.PASSWORD + ";");
        }
    }

    /** Formats its directories. */
    void format() {
        node.start(1, factory.format(settings, features));
    }

    /** Runs {@code seedlog recover} instead of the node, which must be stopped. */
    public void recover(RecoverOptions options, Consumer<String> out) {
        node.start(1, new RecoverProgram(SeedlogNodes.config(settings), CodecInstances.pureJava(), options, out));
    }

    /** Its process, on its machine. */
    public SimNode node() {
        return node;
    }

    /** Starts it if it does not run. */
    public void start() {
        if (!node.running()) {
            if (node.incarnation() > 0) {
                totals.add(Totals.Count.RESTARTS, 1);
                if (topology.movingController() == id() && mayMove.getAsBoolean()) {
                    moveController();
                }
            }
            formerRegistrations = metadata.processesOf(id()).size();
            node.start(shards, factory.create(settings, metadata));
        }
    }

    /** Whether it runs, and the last registration of this process is committed. */
    public boolean isRegistered() {
        BrokerImage registered = metadata.newest().cluster().broker(id());
        List<Uuid> sent = metadata.processesOf(id());
        return node.running() && registered != null && sent.size() > formerRegistrations
                && registered.incarnationId().equals(sent.get(sent.size() - 1));
    }

    /** Its log directories. */
    public List<String> directories() {
        return directories;
    }

    /** The directory of a partition's log; null if it has none, or two at the moment because the replica moves. */
    public String directoryOf(TopicPartition partition) {
        String found = null;
        for (String directory : directories) {
            if (node.disk().names(directory, true).contains(partition.toString())) {
                if (found != null) {
                    return null;
                }
                found = directory + "/" + partition;
            }
        }
        return found;
    }

    /** The unflushed data that power cuts removed: bytes of ends, and sectors. */
    long unsyncedBytesLost() {
        DiskLosses losses = node.disk().losses();
        return losses.bytesCutAway() + SECTOR_BYTES * (losses.sectorsDropped() + losses.sectorsTorn());
    }

    /** The number of segments after the first one of a partition's log. */
    int rolls(TopicPartition partition) {
        String directory = directoryOf(partition);
        if (directory == null) {
            return 0;
        }
        int segments = 0;
        for (String name : node.disk().names(directory, false)) {
            segments += name.endsWith(".log") ? 1 : 0;
        }
        return Math.max(0, segments - 1);
    }
}
