package dev.seedlog.node.startup;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.log.config.CheckpointIntervals;
import dev.seedlog.log.directory.DirectoryIdentity;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.log.directory.MetaProperties;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SidecarFormatCheck;
import dev.seedlog.log.file.UnsupportedFormatException;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.quorum.storage.StoredMetadata;
import dev.seedlog.raft.message.MetadataPartition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a node's log directories, after checking that they all belong to this node and to the same cluster.
 *
 * <p>The checks run before any file is modified. Starting with the wrong metadata would make the broker quarantine
 * every partition that the metadata does not list.
 */
public final class NodeDirectories implements LogDirectory.Listener {

    /** The callbacks for the node. */
    public interface Listener {

        /** All usable directories are open. */
        void onAllOpen();

        /** A directory went offline. */
        void onDirectoryOffline(LogDirectory directory, LogDirectoryOffline reason);
    }

    private static final Logger LOG = LoggerFactory.getLogger(NodeDirectories.class);
    private static final TopicPartition METADATA_LOG =
            new TopicPartition(MetadataPartition.TOPIC, MetadataPartition.INDEX);

    private final ShardEnv env;
    private final NodeConfig config;
    private final @Nullable Listener listener;
    private final RandomSource random;
    private final Set<String> paths = new LinkedHashSet<>();
    private final List<LogDirectory> all = new ArrayList<>();
    private final Map<String, MetaProperties> found = new LinkedHashMap<>();
    /** The cluster id, or null until it has been read, generated or received from a controller. */
    private @Nullable String clusterId;
    /** The paths of the directories that are neither open nor offline yet. */
    private final Set<String> opening = new LinkedHashSet<>();

    public NodeDirectories(ShardEnv env, NodeConfig config, @Nullable Listener listener) {
        this.env = env;
        this.config = config;
        this.listener = listener;
        this.random = env.random().fork("directories");
        if (config.has(ProcessRole.BROKER)) {
            paths.addAll(config.logDirs());
        }
        paths.add(config.metadataLogDir());
    }

    /** Creates an instance that only inspects the directories. It has no listener and must not be opened. */
    public static NodeDirectories toIdentify(ShardEnv env, NodeConfig config) {
        return new NodeDirectories(env, config, null);
    }

    /**
     * Reads the cluster id from every directory without modifying anything. If a cluster id is configured, the stored
     * ids must match it.
     *
     * @return true if any directory has a cluster id. If false and no id is configured, the caller must next call
     *     {@link #found} or {@link #join}
     * @throws IllegalStateException if a directory belongs to another node or to a ZooKeeper-mode broker, two
     *     directories belong to different clusters, the metadata log is not in the configured directory, or a file
     *     has an unsupported format
     * @throws CorruptFileException if {@code meta.properties} is corrupt
     * @throws DiskException if no cluster id was found and an unreadable directory might contain the id
     */
    public boolean identify() {
        config.logDirs().forEach(this::requireNoOtherMetadata);
        requireSupportedFormats();
        DiskException unreadable = null;
        for (String path : paths) {
            try {
                MetaProperties identity = env.disk().exists(path) ? DirectoryIdentity.read(env.disk(), path) : null;
                if (identity != null) {
                    requireNotOfZooKeeper(path);
                    found.put(path, identity);
                }
            } catch (DiskException e) {
                // This directory will go offline when it is opened. The node can still use the other directories.
                env.probes().report(LOG, new NodeEvent.DirectoryUnreadable(path, e.getMessage()));
                unreadable = e;
            }
        }
        clusterId = found.values().stream().map(MetaProperties::clusterId).filter(Objects::nonNull).findFirst()
                .orElse(null);
        if (clusterId == null) {
            if (unreadable != null) {
                throw unreadable;
            }
        }
        boolean isFormatted = clusterId != null;
        clusterId = config.clusterId().orElse(clusterId);
        found.forEach((path, identity) -> owner(identity.directoryId()).resolve(path, identity));
        return isFormatted;
    }

    private void requireSupportedFormats() {
        try {
            paths.forEach(path -> SidecarFormatCheck.checkLogDirectory(env.disk(), path));
        } catch (UnsupportedFormatException e) {
            throw new IllegalStateException("node " + config.nodeId() + " cannot use its directories: " + e.getMessage()
                    + ". No file was changed", e);
        }
    }

    /**
     * Rejects a directory from a ZooKeeper-mode broker. A KRaft cluster would not know that broker's topics, and would
     * quarantine their partitions. A broker that Kafka has already migrated to KRaft is recognized by its metadata log.
     */
    private void requireNotOfZooKeeper(String path) {
        if (!env.disk().exists(config.metadataLogDir() + "/" + METADATA_LOG)
                && DirectoryIdentity.isOfZooKeeper(env.disk(), path)) {
            throw new IllegalStateException("log directory " + path + " belongs to a Kafka broker with ZooKeeper, and"
                    + " Seedlog supports only KRaft. Node " + config.nodeId() + " keeps all files. Migrate the cluster"
                    + " with Kafka 3.9 first, or use another directory; see specs/guides/migrate.md, \"Migrate from"
                    + " ZooKeeper\"");
        }
    }

    /**
     * Rejects a metadata log outside the configured metadata directory. The node would otherwise start with empty
     * metadata, and could bootstrap the cluster again and quarantine all partitions.
     */
    private void requireNoOtherMetadata(String path) {
        String configured = config.metadataLogDir();
        if (!path.equals(configured) && env.disk().exists(path + "/" + METADATA_LOG)) {
            throw new IllegalStateException("log directory " + path + " contains the metadata log " + METADATA_LOG
                    + ", but the configured metadata directory is " + configured + ": set metadata.log.dir=" + path);
        }
    }

    /** Returns the existing directories in which {@link #identify} found no {@code meta.properties}. */
    public List<String> unformatted() {
        return paths.stream().filter(path -> !found.containsKey(path) && env.disk().exists(path)).toList();
    }

    /** Generates a cluster id. Called when this node bootstraps a new cluster. */
    public void found() {
        clusterId = DirectoryIds.random(random).toString();
    }

    /** Sets the id of the cluster that the node joins. */
    public void join(String cluster) {
        clusterId = cluster;
    }

    /**
     * Opens all directories, and notifies the listener asynchronously.
     *
     * @throws IllegalStateException if a directory is in use by another process
     */
    public void open() {
        open(List.copyOf(paths), null);
    }

    /**
     * Opens the given directories, formatting any that are new.
     *
     * @param metadataDirectoryId the id for a new metadata directory; null to generate a random id
     */
    public void open(List<String> chosen, @Nullable Uuid metadataDirectoryId) {
        opening.addAll(chosen);
        for (String path : chosen) {
            all.add(new LogDirectory(env, path, NodeLimits.of(env, config).ofDirectory(env.shards().count()),
                    CheckpointIntervals.of(config.config()), this));
        }
        for (LogDirectory directory : all) {
            try {
                boolean isGiven = metadataDirectoryId != null && directory.path().equals(config.metadataLogDir());
                directory.open(owner(isGiven ? metadataDirectoryId : DirectoryIds.random(random)),
                        () -> StoredMetadata.isOfKafka(env.disk(), directory.path()));
            } catch (LogDirectoryOffline e) {
                // The listener has already been notified. The node can still use the other directories.
                finishOpening(directory);
            }
        }
    }

    private DirectoryIdentity owner(@Nullable Uuid newDirectoryId) {
        return new DirectoryIdentity(clusterId, config.nodeId(), newDirectoryId);
    }

    /** The cluster id, known after the directories were identified. */
    public @Nullable String clusterId() {
        return clusterId;
    }

    /** The cluster id, once the directories are formatted. */
    public String requireClusterId() {
        return requireNonNull(clusterId());
    }

    /** Returns whether {@link #open()} has been called. Directories cannot be looked up until then. */
    public boolean areKnown() {
        return !all.isEmpty();
    }

    /** The directory of the metadata log. */
    public LogDirectory metadata() {
        return at(config.metadataLogDir());
    }

    /**
     * Returns the ids of the offline data directories. A directory that failed before its id was read is omitted,
     * because it is not part of the broker's registration.
     */
    public List<Uuid> offline() {
        return data().stream().filter(each -> !each.health().isOnline()).map(LogDirectory::directoryId)
                .filter(Objects::nonNull).toList();
    }

    /** The data directories, in {@code log.dirs} order. Empty on a controller-only node. */
    public List<LogDirectory> data() {
        List<LogDirectory> data = new ArrayList<>();
        if (config.has(ProcessRole.BROKER)) {
            config.logDirs().forEach(path -> data.add(at(path)));
        }
        return data;
    }

    /**
     * Checks that it is safe to bootstrap a new cluster, which would quarantine all existing partitions.
     *
     * @throws IllegalStateException if partitions have survived the loss of the metadata log
     */
    public void requireNoLostMetadata() {
        if (env.disk().exists(config.metadataLogDir() + "/" + METADATA_LOG)) {
            return;
        }
        List<String> used = paths.stream().filter(this::hasPartitions).toList();
        if (!used.isEmpty()) {
            throw new IllegalStateException("the metadata directory " + config.metadataLogDir()
                    + " has no metadata log, but there are partitions in " + String.join(", ", used)
                    + ". They may be the only copy of their records, so keep them. Mount or restore the metadata log,"
                    + " or see specs/guides/repair.md, \"Recover a lost quorum\". To start an empty cluster, use"
                    + " different directories");
        }
    }

    /** Whether a directory has a log other than the metadata log. */
    public boolean hasPartitions() {
        return paths.stream().anyMatch(this::hasPartitions);
    }

    private boolean hasPartitions(String path) {
        try {
            return env.disk().exists(path) && env.disk().list(path).stream().anyMatch(entry -> entry.directory()
                    && !entry.name().equals(METADATA_LOG.toString())
                    && (LogFileNames.partitionOf(entry.name()) != null
                            || LogFileNames.copiedPartitionOf(entry.name()) != null));
        } catch (DiskException e) {
            // The directory will go offline when it is opened, so none of its partitions will be quarantined.
            return false;
        }
    }

    /** All directories. */
    public List<LogDirectory> all() {
        return all;
    }

    @Override
    public void onOpen(LogDirectory directory) {
        finishOpening(directory);
    }

    @Override
    public void onOffline(LogDirectory directory, LogDirectoryOffline reason) {
        requireNonNull(listener).onDirectoryOffline(directory, reason);
        finishOpening(directory);
    }

    /** Stops waiting for a directory. Only the first call for each directory has an effect. */
    private void finishOpening(LogDirectory directory) {
        if (opening.remove(directory.path()) && opening.isEmpty()) {
            requireNonNull(listener).onAllOpen();
        }
    }

    /** Describes which directories are still being opened, for startup diagnostics. */
    public String waitingFor() {
        List<String> waiting = new ArrayList<>();
        for (LogDirectory directory : all) {
            if (directory.health().isOnline() && directory.state() != LogDirectory.State.OPEN) {
                waiting.add(directory.path());
            }
        }
        return "the disk to flush the files written while opening a log directory: " + String.join(", ", waiting);
    }

    /** The directory with this path. */
    public LogDirectory at(String path) {
        for (LogDirectory directory : all) {
            if (directory.path().equals(path)) {
                return directory;
            }
        }
        throw new IllegalArgumentException(path + " is not a directory of this node");
    }
}
