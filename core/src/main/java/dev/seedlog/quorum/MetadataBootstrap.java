package dev.seedlog.quorum;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.base.config.ProcessRole;
import dev.seedlog.base.config.QuorumVoter;
import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.log.directory.DirectoryIdentity;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.log.file.FileReplacement;
import dev.seedlog.metadata.BootstrapRecords;
import dev.seedlog.metadata.ImageSnapshot;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.SupportedFeatures;
import dev.seedlog.raft.ControlHistory;
import dev.seedlog.raft.ReplicaKey;
import dev.seedlog.raft.SnapshotId;
import dev.seedlog.raft.Voter;
import dev.seedlog.raft.VoterSet;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.RecordReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the first records of a cluster from {@code bootstrap.checkpoint}. Also formats an empty directory if this node
 * has no quorum settings, so that a single node starts without a format command.
 *
 * <p>With {@code controller.quorum.voters}, voters are static and kraft.version is 0. Otherwise this node is the only
 * voter, kraft.version is 1, and a snapshot at offset 0 contains both, as after Kafka's format command with {@code
 * --standalone}.
 */
public final class MetadataBootstrap {

    /** The name of the file in the metadata log directory. */
    static final String FILE = "bootstrap.checkpoint";

    private static final Logger LOG = LoggerFactory.getLogger(MetadataBootstrap.class);

    private final ShardEnv env;
    private final LogDirectory directory;
    private final QuorumSettings settings;
    private final BatchBuilder builder;
    private final RecordReader recordReader;
    private final Formatting formatting;
    private final List<MetadataRecord> first;
    private final Consumer<List<MetadataRecord>> onReady;
    private final Consumer<String> onFailure;
    @LateInit
    private List<MetadataRecord> records;
    private int writing;

    private MetadataBootstrap(ShardEnv env, LogDirectory directory, QuorumSettings settings, Codecs codecs,
            Formatting formatting, List<MetadataRecord> first,
            Consumer<List<MetadataRecord>> onReady, Consumer<String> onFailure) {
        this.env = env;
        this.directory = directory;
        this.settings = settings;
        this.builder = new BatchBuilder(codecs);
        this.recordReader = new RecordReader(codecs);
        this.formatting = formatting;
        this.first = first;
        this.onReady = onReady;
        this.onFailure = onFailure;
    }

    /**
     * Checks before anything is written that this node may start with its metadata directory. A node cannot tell a new
     * disk from a lost one. A static voter with an empty disk could elect a leader that lacks committed records, and a
     * sole voter would found a new cluster beside the nodes that have joined it.
     *
     * @throws ConfigException if the directory is empty and only an operator may format it
     */
    public static void requireFormatted(Disk disk, NodeConfig node) {
        String path = node.metadataLogDir();
        boolean isStaticVoter = node.voters().stream().anyMatch(voter -> voter.id() == node.nodeId());
        if (QuorumSettings.isStandalone(node) || (isStaticVoter ? node.clusterId().isPresent() : !isSoleVoter(node))
                || disk.exists(path) && DirectoryIdentity.read(disk, path) != null) {
            return;
        }
        throw new ConfigException("the metadata directory " + path + " is not formatted. For a new cluster, "
                + (isStaticVoter ? "format the directories of all controllers with the same cluster id before the first"
                        + " start (seedlog format --cluster-id ID), or set seedlog.cluster.id"
                        : "run 'seedlog format --standalone --cluster-id"
                                + " ID'; to join one, add its controllers to controller.quorum.bootstrap.servers")
                + ". If this node has lost its disk, see specs/OPERATION.md, \"A lost disk\"");
    }

    /** How a controller formats an empty metadata directory when it starts. */
    public static Formatting formattingAtStart(NodeConfig node) {
        if (node.clusterId().isPresent() && !node.voters().isEmpty() && !isWholeCluster(node)) {
            return Formatting.PROVISIONAL_VOTER;
        }
        return isSoleVoter(node) ? Formatting.VOTER : Formatting.NONE;
    }

    /** Whether a voter is configured as a cluster of one node, so that waiting for other nodes would be in vain. */
    private static boolean isWholeCluster(NodeConfig node) {
        return isSoleVoter(node) && node.has(ProcessRole.BROKER)
                && node.config().getInt(BrokerConfigKeys.OFFSETS_TOPIC_REPLICATION_FACTOR) == 1;
    }

    /** Whether this node is a controller, and its configuration names no other one. */
    public static boolean isSoleVoter(NodeConfig node) {
        if (!node.has(ProcessRole.CONTROLLER)) {
            return false;
        }
        List<QuorumVoter> voters = node.voters();
        return voters.isEmpty() ? node.bootstrapControllers().isEmpty() || isOnly(node)
                : voters.size() == 1 && voters.get(0).id() == node.nodeId();
    }

    /** The addresses of other controllers in the configuration; empty only if this is the only one. */
    public static List<HostPort> otherControllers(NodeConfig node) {
        List<HostPort> others = new ArrayList<>();
        for (QuorumVoter voter : node.voters()) {
            if (voter.id() != node.nodeId()) {
                others.add(voter.endpoint());
            }
        }
        for (HostPort at : node.bootstrapControllers()) {
            if (!others.contains(at) && !isOwn(node, at)) {
                others.add(at);
            }
        }
        return others;
    }

    /** Whether all configured controllers are this node's own port. */
    private static boolean isOnly(NodeConfig node) {
        return node.bootstrapControllers().stream().allMatch(at -> isOwn(node, at));
    }

    private static boolean isOwn(NodeConfig node, HostPort at) {
        return node.listeners().stream().anyMatch(listener -> listener.controller()
                && (at.equals(listener.bind()) || at.equals(listener.advertised())));
    }

    /**
     * Reads the first records, and formats the directory before that if necessary.
     *
     * @param directory the metadata log directory, which is open
     * @param formatting how an empty directory may be formatted; without a user's decision, see {@link
     *     #formattingAtStart}
     * @param first the first records of a new cluster, see {@link
     *     dev.seedlog.metadata.BootstrapRecords#checkpoint(dev.seedlog.metadata.ClusterFeatures)}
     * @param onReady receives the records, in this turn or a later one, when everything is durable
     * @param onFailure receives the reason why the node cannot start
     */
    public static void prepare(ShardEnv env, LogDirectory directory, QuorumSettings settings, Codecs codecs,
            Formatting formatting, List<MetadataRecord> first,
            Consumer<List<MetadataRecord>> onReady, Consumer<String> onFailure) {
        new MetadataBootstrap(env, directory, settings, codecs, formatting, first, onReady, onFailure).run();
    }

    private void run() {
        try {
            String path = directory.path() + "/" + FILE;
            if (env.disk().exists(path)) {
                records = new SnapshotReader(env.disk(), recordReader).read(path, 0).records();
                // Validates the records, so that unsupported features are never written to the log.
                ImageSnapshot.image(records, SupportedFeatures.CURRENT);
                if (lacksVoters()) {
                    format();
                } else {
                    onReady.accept(records);
                }
            } else if (formatting != Formatting.NONE && isUnused()) {
                records = first;
                format();
            } else {
                // As in Kafka if the file is missing. The records are only used if the log is empty.
                onReady.accept(BootstrapRecords.withoutCheckpoint());
            }
        } catch (DiskException e) {
            onFailure.accept(directory.health().fail("formatting", e).getMessage());
        } catch (RuntimeException e) {
            onFailure.accept("the metadata directory cannot be used: " + e.getMessage());
        }
    }

    /**
     * Whether the metadata log has no records. An interrupted format command may have left the snapshot at offset 0,
     * or the marker of a provisional voter.
     */
    private boolean isUnused() {
        String partition = QuorumOpening.path(directory);
        if (!env.disk().exists(partition)) {
            return true;
        }
        for (DirectoryEntry entry : env.disk().list(partition)) {
            if (!entry.name().startsWith(SnapshotId.BOOTSTRAP.fileName())
                    && !entry.name().startsWith(MetadataRepair.MARKER)) {
                return false;
            }
        }
        return true;
    }

    /** Whether the directory was formatted as an observer's, but this node is the only voter. */
    private boolean lacksVoters() {
        return writesVoters() && isUnused()
                && !env.disk().exists(QuorumOpening.path(directory) + "/" + SnapshotId.BOOTSTRAP.fileName());
    }

    /** Static voters are in the configuration instead. */
    private boolean writesVoters() {
        return formatting == Formatting.VOTER && settings.staticVoters().size() == 0;
    }

    /**
     * Writes the voters first, because the existence of {@code bootstrap.checkpoint} marks the directory as formatted.
     */
    private void format() {
        if (formatting == Formatting.PROVISIONAL_VOTER) {
            LOG.info("The metadata directory {} is empty. This node does not vote until it knows whether the cluster is"
                    + " new, or has fetched its metadata", directory.path());
            writeVoters(MetadataRepair.MARKER, 0, VoterSet.EMPTY);
        } else if (writesVoters()) {
            ReplicaKey self = new ReplicaKey(settings.nodeId(), directory.requireDirectoryId());
            writeVoters(SnapshotId.BOOTSTRAP.fileName(), ControlHistory.DYNAMIC_VOTERS_VERSION,
                    new VoterSet(List.of(Voter.of(self, settings.endpoints()))));
        } else {
            writeRecords();
        }
    }

    private void writeVoters(String fileName, int kraftVersion, VoterSet voterSet) {
        byte[] voters = SnapshotEncoder.encode(builder, SnapshotId.BOOTSTRAP.epoch(), env.clock().epochMillis(),
                env.clock().epochMillis(), kraftVersion, voterSet, List.of());
        String partition = QuorumOpening.path(directory);
        env.disk().createDirectories(partition);
        writing = 2;
        FileReplacement.start(env.disk(), partition, fileName, voters, this::onVoters);
        env.disk().flushDirectory(directory.path(), this::onVoters);
    }

    private void onVoters(@Nullable DiskException failure) {
        if (failure != null) {
            onFailure.accept(directory.health().fail("formatting", failure).getMessage());
        } else if (--writing == 0 && directory.health().isOnline()) {
            try {
                writeRecords();
            } catch (DiskException e) {
                onFailure.accept(directory.health().fail("formatting", e).getMessage());
            }
        }
    }

    private void writeRecords() {
        byte[] checkpoint = SnapshotEncoder.encode(builder, 0, env.clock().epochMillis(), 0, 0,
                VoterSet.EMPTY, records);
        FileReplacement.start(env.disk(), directory.path(), FILE, checkpoint, failure -> {
            if (failure != null) {
                onFailure.accept(directory.health().fail("formatting", failure).getMessage());
            } else if (directory.health().isOnline()) {
                onReady.accept(records);
            }
        });
    }
}
