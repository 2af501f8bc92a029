package dev.seedlog.sim.cluster;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.feature.ClusterFeatures;
import dev.seedlog.metric.MetricNumbers;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.node.Topology;
import dev.seedlog.node.tool.DiscardCorruptProgram;
import dev.seedlog.node.tool.RecoverOptions;
import dev.seedlog.node.tool.RecoverProgram;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.RunSettings;
import dev.seedlog.sim.plan.SimTopology;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.workload.acl.GuestUser;
import dev.seedlog.sim.workload.fuzz.FuzzProgram;
import dev.seedlog.sim.workload.hostile.HostileUser;
import dev.seedlog.sim.workload.hostile.IdleConnections;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.disk.DiskLosses;
import dev.seedlog.simworld.plugin.SimulatedIdentityProvider;
import dev.seedlog.wire.frame.Dialect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A simulated broker or controller, with the configuration needed to start and restart it. */
public final class ServerNode {

    /** The metric that is 1 on the active controller. */
    public static final String IS_ACTIVE_CONTROLLER =
            "kafka.controller:type=KafkaController,name=ActiveControllerCount";

    /** Simulated workloads write kilobytes. The default would also give each directory megabytes of ballast. */
    static final String RESERVE_BYTES = "65536";
    private static final long SECTOR_BYTES = 512;
    private static final String METADATA_LOG_DIR = "metadata.log.dir";
    private static final String PROTOCOLS = "listener.security.protocol.map";

    private final Topology.Member member;
    private final SimNode node;
    private final NodeFactory factory;
    private final Map<String, String> settings;
    private final Totals totals;
    private final Set<String> providedDirectories = new TreeSet<>();
    private final Set<String> replacedDirectories = new TreeSet<>();
    /** The locations in the object store with which it was started. */
    private final Set<String> storeUrls = new TreeSet<>();
    /** The shards of its last process. */
    private final List<ShardProgram> shards = new ArrayList<>();
    private final ClusterFeatures features;
    private final SimTopology topology;
    private final RandomSource dialects;
    private int kafkaPercent;
    private boolean imitatesKafka;
    private boolean isKeptStopped;
    private CommittedMetadata metadata;
    private List<String> directories;
    private Map<String, @Nullable String> overrides = Map.of();
    private BooleanSupplier mayMove = () -> false;
    private UnaryOperator<NodeProgram> decorator = UnaryOperator.identity();
    /** The number of registrations that its earlier processes sent. */
    private int formerRegistrations;
    private int controllerPort = SimTopology.controllerPort();

    ServerNode(SimNode machine, NodeFactory factory, Plan plan, Topology.Member member,
            CommittedMetadata metadata, Totals totals) {
        this.factory = factory;
        this.metadata = metadata;
        this.member = member;
        this.totals = totals;
        this.features = plan.settings().features();
        this.settings = new TreeMap<>(plan.settings().node());
        settings.putIfAbsent(BrokerConfigKeys.SEEDLOG_DISK_RESERVE_BYTES.name(), RESERVE_BYTES);
        topology = plan.topology();
        kafkaPercent = topology.kafkaPercent();
        dialects = new SeededRandom(plan.noiseSeed()).fork("dialects/" + member.id());
        settings.putAll(topology.settings(member, controllerPort));
        addListenerForUsers();
        node = machine;
        directories = plan.settings().logDirs();
        settings.put(RunSettings.LOG_DIRS, String.join(",", directories));
        provideDirectories(RunSettings.LOG_DIRS, String.join(",", directories));
    }

    /** From its next start on, the node reports to the observers of another metadata log. */
    public void joinHistory(CommittedMetadata other) {
        metadata = other;
    }

    /** Wraps the node's program from its next start on. */
    public void decorate(UnaryOperator<NodeProgram> wrapper) {
        decorator = wrapper;
    }

    /** Sets the dialect of its next processes. */
    public void speak(Dialect dialect) {
        kafkaPercent = dialect == Dialect.SEEDLOG ? 0 : 100;
    }

    /** Whether its last process speaks the dialect of Kafka. */
    public boolean imitatesKafka() {
        return imitatesKafka;
    }

    /** Whether it reports to the observers of this metadata log. */
    public boolean isOfHistory(CommittedMetadata history) {
        return metadata == history;
    }

    /** Whether any of its processes has had an object store. */
    boolean hasHadObjectStore() {
        return !storeUrls.isEmpty();
    }

    /** Whether an object is in the location of any of its processes. Their writes may take effect late. */
    public boolean hasHadLocationOf(String url) {
        return storeUrls.stream().anyMatch(url::startsWith);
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

    /** Allows the node's controller to change its port once there are enough other voters. */
    void mayMove(BooleanSupplier enoughOthers) {
        mayMove = enoughOthers;
    }

    /** From its next start on its controller listens at another port. */
    public void moveController() {
        controllerPort = SimTopology.otherControllerPort(controllerPort);
        settings.putAll(topology.settings(member, controllerPort));
        addListenerForUsers();
    }

    /** If an authorizer is configured, brokers get an additional listener on which users authenticate. */
    private void addListenerForUsers() {
        if (settings.containsKey(RunSettings.AUTHORIZER) && isBroker()) {
            settings.merge("listeners", "GUESTS://" + topology.host(member) + ":" + GuestUser.PORT,
                    (known, guests) -> known + "," + guests);
            String others = topology.settings(member, controllerPort).getOrDefault(PROTOCOLS,
                    "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT");
            settings.put(PROTOCOLS, others + ",GUESTS:SASL_PLAINTEXT");
            settings.putIfAbsent("inter.broker.listener.name", "PLAINTEXT");
            settings.put("listener.name.guests.max.connections", String.valueOf(IdleConnections.MAX_CONNECTIONS));
            settings.put("listener.name.guests.sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256");
            if (settings.containsKey("create.topic.policy.class.name")) {
                // Runs with plugins also test Kerberos.
                settings.merge("listener.name.guests.sasl.enabled.mechanisms", ",GSSAPI", String::concat);
                settings.put("listener.name.guests.gssapi.sasl.jaas.config",
                        "com.sun.security.auth.module.Krb5LoginModule required;");
            }
            if (settings.containsKey(FuzzProgram.CONNECTION_LIMIT)) {
                settings.merge("listener.name.guests.sasl.enabled.mechanisms", ",OAUTHBEARER", String::concat);
                settings.putAll(SimulatedIdentityProvider.listenerSettings("guests"));
            }
            settings.put("listener.name.guests.plain.sasl.jaas.config",
                    "org.apache.kafka.common.security.plain.PlainLoginModule required user_" + GuestUser.NAME + "="
                            + GuestUser.PASSWORD + " user_" + HostileUser.NAME + "=" + HostileUser.PASSWORD
                            + " user_" + HostileUser.FORMER_READER + "=" + HostileUser.PASSWORD + ";");
        }
    }

    /** Creates the directories that a setting names, unless they were created before. */
    public void provideDirectories(String name, String value) {
        if (name.equals(RunSettings.LOG_DIRS) || name.equals(METADATA_LOG_DIR)) {
            Stream.of(value.split(",")).filter(providedDirectories::add).forEach(node.disk()::provide);
        }
    }

    /** Replaces all its directories by empty ones. */
    public void loseDirectories() {
        providedDirectories.forEach(this::replaceDirectory);
    }

    /** Replaces a directory by an empty one, and confirms the loss as an operator would. */
    public void replaceDirectory(String directory) {
        if (node.disk().isDirectory(directory)) {
            node.disk().loseDirectory(directory);
        }
        node.disk().provide(directory);
        replacedDirectories.add(directory);
        confirmLoss(directory);
    }

    /** Confirms earlier disk replacements again, because restored metadata may refer to the former disks. */
    public void confirmReplacedDirectories() {
        replacedDirectories.stream().filter(node.disk()::isDirectory).forEach(this::confirmLoss);
    }

    private void confirmLoss(String directory) {
        node.disk().touch(directory + "/" + LogFileNames.REPLACED);
    }

    /** Sets a test's own settings, which win over those of the run. A null value removes a setting. */
    public void override(Map<String, @Nullable String> own) {
        overrides = new TreeMap<>(own);
        directories = List.of(settings().getOrDefault(RunSettings.LOG_DIRS, RunSettings.FIRST_LOG_DIR).split(","));
    }

    /** Changes a setting in its configuration file, for the next start. */
    public void set(String name, String value) {
        settings.put(name, value);
    }

    /** The settings of its configuration file. */
    public Map<String, String> settings() {
        return settingsWith(overrides);
    }

    /** One of its {@link #settings}, or {@code absent}. */
    public String setting(String name, String absent) {
        String value = overrides.containsKey(name) ? overrides.get(name) : settings.get(name);
        return value == null ? absent : value;
    }

    /** The configuration that it would have with other {@linkplain #override overrides}. */
    public NodeConfig configWith(Map<String, @Nullable String> own) {
        return SeedlogNodes.config(settingsWith(own));
    }

    private Map<String, String> settingsWith(Map<String, @Nullable String> own) {
        Map<String, String> all = new TreeMap<>(settings);
        own.forEach((name, value) -> all.compute(name, (same, replaced) -> value));
        return all;
    }

    /** The program that formats its directories for this cluster. */
    public NodeProgram formatProgram() {
        return factory.format(settings(), features);
    }

    /** Formats its directories. */
    void format() {
        node.start(1, formatProgram());
    }

    /** Runs {@code seedlog recover} instead of the node, which must be stopped. */
    public void recover(RecoverOptions options, Consumer<String> out) {
        node.start(1, recoverProgram(options, out));
    }

    /** The {@code seedlog recover} command with this node's configuration. */
    public NodeProgram recoverProgram(RecoverOptions options, Consumer<String> out) {
        return new RecoverProgram(configWith(overrides), CodecInstances.pureJava(), options, out);
    }

    /** The {@code seedlog discard-corrupt} command with this node's configuration. */
    public NodeProgram discardCorruptProgram(TopicPartition partition, boolean execute) {
        return new DiscardCorruptProgram(configWith(overrides), partition.toString(), execute, line -> {});
    }

    /** While set, {@link #start} has no effect, so that an operator can run offline tools. */
    public void setKeptStopped(boolean value) {
        isKeptStopped = value;
    }

    public boolean isKeptStopped() {
        return isKeptStopped;
    }

    /** The node's simulated process and host. */
    public SimNode node() {
        return node;
    }

    /** Starts it if it does not run. */
    public void start() {
        if (!node.running() && !isKeptStopped) {
            if (node.incarnation() > 0) {
                totals.add(Totals.Count.RESTARTS, 1);
                if (topology.portChangingController() == id() && mayMove.getAsBoolean()) {
                    moveController();
                }
            }
            formerRegistrations = metadata.processesOf(id()).size();
            Map<String, String> current = settings();
            Stream.ofNullable(current.get(RunSettings.STORE_URL)).filter(url -> !url.isBlank())
                    .map(url -> (url.startsWith("/") ? "file://" : "") + url.replaceAll("/+$", "") + "/")
                    .forEach(storeUrls::add);
            node.disk().descriptors().limit(Integer.parseInt(
                    setting(BrokerConfigKeys.SEEDLOG_MAX_OPEN_FILES.name(), String.valueOf(Integer.MAX_VALUE))));
            NodeProgram program = decorator.apply(factory.create(current, metadata));
            imitatesKafka = dialects.nextInt(100) < kafkaPercent;
            shards.clear();
            int shardCount = Integer.parseInt(current.getOrDefault(RunSettings.SHARDS, "1"));
            node.start(shardCount, program.wrappedBy((env, control) -> {
                ShardProgram shard = program.createShard(imitatesKafka ? KafkaImitation.in(env) : env, control);
                shards.add(shard);
                return shard;
            }));
        }
    }

    /** Whether the broker is running, but has not yet progressed far enough in its startup to register. */
    public boolean isAboutToRegister() {
        return node.running() && metadata.processesOf(id()).size() == formerRegistrations;
    }

    /** Whether it runs, and the last registration of this process is committed. */
    public boolean isRegistered() {
        BrokerImage registered = metadata.newest().cluster().broker(id());
        List<Uuid> sent = metadata.processesOf(id());
        return node.running() && registered != null && sent.size() > formerRegistrations
                && registered.incarnationId().equals(sent.getLast());
    }

    /** Whether it has completed its start and is not paused. A broker must also be registered and not fenced. */
    public boolean isServing() {
        BrokerImage broker = metadata.newest().cluster().broker(id());
        return node.running() && !node.paused() && node.bootstrap() != null
                && (!isBroker() || (broker != null && broker.isActive()));
    }

    /** Whether it runs and is the active controller. */
    public boolean isActiveController() {
        return isController() && node.running()
                && MetricNumbers.of(metricReport()).getOrDefault(IS_ACTIVE_CONTROLLER, 0.0) == 1;
    }

    /** Describes its process and its registration. */
    public String describe() {
        if (!node.running()) {
            return node.fatalReason() == null ? "it is not running" : "it exited: " + node.fatalReason();
        }
        String stage = node.bootstrap() == null ? "it is starting" : "it is running";
        String process = node.paused() ? "it is paused" : stage;
        BrokerImage broker = metadata.newest().cluster().broker(id());
        String registration = ", not registered";
        if (broker != null) {
            registration = broker.fenced() ? ", fenced" : ", not fenced";
        }
        return isBroker() ? process + registration : process;
    }

    /** The metadata that it has applied last. */
    public MetadataImage metadata() {
        return metadata.appliedBy(id());
    }

    /** Whether its last process would pass a readiness probe. Only the control loop knows. */
    public boolean isReady() {
        return shards.stream().anyMatch(shard -> shard.whyNotReady().isEmpty());
    }

    /** The reasons that the event loops of its last process give for failing a readiness probe. */
    public List<String> whyNotReady() {
        return shards.stream().flatMap(shard -> shard.whyNotReady().stream()).toList();
    }

    /** The metrics of all shards of its last process. */
    public MetricReport metricReport() {
        MetricReport all = new MetricReport();
        for (ShardProgram shard : shards) {
            MetricReport own = new MetricReport();
            shard.report(own);
            all.addAll(own);
        }
        all.limitGroupMetrics(node.memoryBytes());
        return all;
    }

    /** Its replica of a partition; null without {@linkplain #directoryOf exactly one} log. */
    public @Nullable ReplicaLog log(TopicPartition partition) {
        String directory = directoryOf(partition);
        return directory == null ? null : ReplicaLog.read(node.disk(), directory, 0);
    }

    /** Its log directories. */
    public List<String> directories() {
        return directories;
    }

    /** The log directory that has its metadata log. */
    public String metadataDirectory() {
        return setting(METADATA_LOG_DIR, directories.get(0));
    }

    /**
     * The directory of the partition's log. Null if the node has no such log, or currently has two copies because of a
     * log directory move.
     */
    public @Nullable String directoryOf(TopicPartition partition) {
        String found = null;
        for (String directory : directories) {
            if (node.disk().isDirectory(directory + "/" + partition)) {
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
