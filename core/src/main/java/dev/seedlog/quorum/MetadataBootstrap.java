package dev.seedlog.quorum;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.base.config.ProcessRole;
import dev.seedlog.base.config.QuorumVoter;
import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.event.QuorumEvent;
import dev.seedlog.log.directory.DirectoryIdentity;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.FileReplacement;
import dev.seedlog.metadata.BootstrapRecords;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.raft.ControlHistory;
import dev.seedlog.raft.SnapshotId;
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
 * <p>With {@code controller.quorum.voters}, voters are static and kraft.version is 0. Otherwise kraft.version is 1, and
 * a snapshot at offset 0 contains it and the first voters, as after Kafka's format command.
 *
 * <p>Kafka 4.4 writes the first records into that snapshot instead of {@code bootstrap.checkpoint} (KIP-1170).
 * This class reads both forms. It writes the older one, which all releases of Kafka and Seedlog can read.
 */
public final class MetadataBootstrap {

    /** The name of the file in the metadata log directory. */
    static final String FILE = "bootstrap.checkpoint";

    private static final Logger LOG = LoggerFactory.getLogger(MetadataBootstrap.class);

    private final ShardEnv env;
    private final LogDirectory directory;
    private final BatchBuilder builder;
    private final RecordReader recordReader;
    private final @Nullable InitialMetadata initial;
    private final Consumer<List<MetadataRecord>> onReady;
    private final Consumer<String> onFailure;
    @LateInit
    private List<MetadataRecord> records;
    private int writing;

    private MetadataBootstrap(ShardEnv env, LogDirectory directory, Codecs codecs, @Nullable InitialMetadata initial,
            Consumer<List<MetadataRecord>> onReady, Consumer<String> onFailure) {
        this.env = env;
        this.directory = directory;
        this.builder = new BatchBuilder(codecs);
        this.recordReader = new RecordReader(codecs);
        this.initial = initial;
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
                + ". If this node has lost its disk, see specs/guides/repair.md, \"A lost disk\"");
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
     * @param initial the content for an empty directory; null if it must not be formatted
     * @param onReady receives the records, in this turn or a later one, when everything is durable
     * @param onFailure receives the reason why the node cannot start
     */
    public static void prepare(ShardEnv env, LogDirectory directory, Codecs codecs, @Nullable InitialMetadata initial,
            Consumer<List<MetadataRecord>> onReady, Consumer<String> onFailure) {
        new MetadataBootstrap(env, directory, codecs, initial, onReady, onFailure).run();
    }

    private void run() {
        try {
            String path = directory.path() + "/" + FILE;
            if (env.disk().exists(path)) {
                records = read(path);
                if (initial != null && initial.voters().size() > 0 && lacksVoters()) {
                    format(initial);
                } else {
                    onReady.accept(records);
                }
            } else if (readFirstSnapshot()) {
                startFromSnapshot();
            } else if (initial != null && isUnused(env.disk(), directory.path())) {
                records = initial.records();
                format(initial);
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

    /** Takes the records of the snapshot at offset 0, and returns whether it has any. */
    private boolean readFirstSnapshot() {
        records = env.disk().exists(firstSnapshot()) ? read(firstSnapshot()) : List.of();
        return !records.isEmpty();
    }

    /** The snapshot gets the voters if it lacks them. It keeps its records, because no other file has them yet. */
    private void startFromSnapshot() {
        if (initial != null && initial.voters().size() > 0 && isUnused(env.disk(), directory.path())
                && !new SnapshotReader(env.disk(), recordReader).readControls(firstSnapshot()).hasVoters()) {
            writeVoters(SnapshotId.BOOTSTRAP.fileName(), ControlHistory.DYNAMIC_VOTERS_VERSION, initial.voters(),
                    records);
        } else {
            onReady.accept(records);
        }
    }

    private String firstSnapshot() {
        return QuorumOpening.path(directory) + "/" + SnapshotId.BOOTSTRAP.fileName();
    }

    /** Only an empty log needs the records, so a used one outlives their damage. */
    private List<MetadataRecord> read(String path) {
        try {
            return new SnapshotReader(env.disk(), recordReader).read(path, 0).records();
        } catch (CorruptFileException e) {
            if (isUnused(env.disk(), directory.path())) {
                throw e;
            }
            LOG.warn("{}; it is ignored, because the metadata log has begun", e.getMessage());
            return BootstrapRecords.withoutCheckpoint();
        }
    }

    /**
     * Whether the metadata log has no records. An interrupted format command may have left the snapshot at offset 0,
     * or the marker of a provisional voter.
     */
    public static boolean isUnused(Disk disk, String directory) {
        String partition = directory + "/" + QuorumOpening.PARTITION;
        return !disk.exists(partition) || disk.list(partition).stream().map(DirectoryEntry::name).allMatch(
                name -> name.startsWith(SnapshotId.BOOTSTRAP.fileName()) || name.startsWith(MetadataRepair.MARKER));
    }

    /** Whether the directory was formatted as an observer's, and the node has not joined a quorum yet. */
    private boolean lacksVoters() {
        return isUnused(env.disk(), directory.path()) && !env.disk().exists(firstSnapshot());
    }

    /**
     * Writes the voters first, because the existence of {@code bootstrap.checkpoint} marks the directory as formatted.
     */
    private void format(InitialMetadata content) {
        if (content.isProvisional()) {
            env.probes().report(LOG, new QuorumEvent.FoundNoMetadata(directory.path()));
            writeVoters(MetadataRepair.MARKER, 0, VoterSet.EMPTY, List.of());
        } else if (content.voters().size() > 0) {
            writeVoters(SnapshotId.BOOTSTRAP.fileName(), ControlHistory.DYNAMIC_VOTERS_VERSION, content.voters(),
                    List.of());
        } else {
            writeRecords();
        }
    }

    private void writeVoters(String fileName, int kraftVersion, VoterSet voterSet, List<MetadataRecord> kept) {
        byte[] voters = SnapshotEncoder.encode(builder, SnapshotId.BOOTSTRAP.epoch(), env.clock().epochMillis(),
                env.clock().epochMillis(), kraftVersion, voterSet, kept);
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
