package dev.seedlog.quorum;

import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.base.config.ProcessRole;
import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.FeaturesImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.SupportedFeatures;
import dev.seedlog.metadata.UnsupportedFeatureException;
import dev.seedlog.raft.SnapshotId;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import dev.seedlog.wire.metadata.FeatureLevelRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Validates the metadata on disk before anything is changed. If another version has written records or features that
 * this one does not support, the node rejects to start, and the other version can still use the directory.
 *
 * <p>Only the final feature levels count: those after the latest snapshot and the log that follows it. The levels of
 * {@code bootstrap.checkpoint} count only if this node may yet append them to an empty log.
 */
public final class MetadataPreflight {

    private final Disk disk;
    private final RecordReader reader;
    private final SnapshotReader files;
    private FeaturesImage features = FeaturesImage.EMPTY;
    private @Nullable FeaturesImage beforeTransaction;
    private long nextOffset;

    private MetadataPreflight(Disk disk, RecordReader reader) {
        this.disk = disk;
        this.reader = reader;
        this.files = new SnapshotReader(disk, reader);
    }

    /**
     * Validates the metadata.
     *
     * @throws UnsupportedFeatureException with each finalized feature that is not supported
     * @throws dev.seedlog.metadata.MetadataReplayException if a record type is unknown
     * @throws CorruptFileException if {@code bootstrap.checkpoint} is corrupt
     */
    public static void check(Disk disk, RecordReader reader, NodeConfig node) {
        MetadataPreflight preflight = new MetadataPreflight(disk, reader);
        preflight.read(node);
        try {
            preflight.features.checkSupported(SupportedFeatures.CURRENT);
        } catch (UnsupportedFeatureException e) {
            throw new UnsupportedFeatureException("the metadata directory " + node.metadataLogDir() + " was written by"
                    + " Apache Kafka or another release of Seedlog, and " + e.getMessage() + ". All files are kept."
                    + " Start that version again, and change these levels with its kafka-features.sh, such as 'disable"
                    + " --feature share.version'; see specs/guides/upgrade.md, \"From Apache Kafka\"");
        }
    }

    private void read(NodeConfig node) {
        String directory = node.metadataLogDir();
        SnapshotId snapshot = SnapshotId.NONE;
        TreeMap<Long, String> segments = new TreeMap<>();
        String partition = directory + "/" + QuorumOpening.PARTITION;
        for (DirectoryEntry entry : disk.exists(partition) ? disk.list(partition) : List.<DirectoryEntry>of()) {
            Optional<SnapshotId> id = SnapshotId.parse(entry.name());
            if (id.isPresent() && id.get().compareTo(snapshot) > 0) {
                snapshot = id.get();
            } else if (entry.name().endsWith(LogFileNames.LOG)) {
                segments.put(LogFileNames.offsetOf(entry.name()), partition + "/" + entry.name());
            }
        }
        if (snapshot.isPresent() && snapshot.endOffset() > 0) {
            try {
                take(files.read(partition + "/" + snapshot.fileName(), snapshot.endOffset() - 1).records());
            } catch (CorruptFileException e) {
                // The replica repairs or reports that when it opens the log.
                return;
            }
        }
        readLog(segments, snapshot.endOffset());
        String bootstrap = directory + "/" + MetadataBootstrap.FILE;
        boolean mayFound = node.has(ProcessRole.CONTROLLER)
                && (snapshot.isPresent() || !node.voters().isEmpty() || MetadataBootstrap.isSoleVoter(node));
        if (mayFound && features.finalized().isEmpty() && disk.exists(bootstrap)) {
            take(files.read(bootstrap, 0).records());
        }
    }

    /** Reads up to the first damage, which recovery handles later. Segments before the snapshot are skipped. */
    private void readLog(TreeMap<Long, String> segments, long from) {
        Long first = segments.floorKey(from);
        for (Map.Entry<Long, String> segment : (first == null ? segments : segments.tailMap(first)).entrySet()) {
            nextOffset = segment.getKey();
            if (!files.forEachWholeBatch(segment.getValue(), batch -> takeFrom(from, segment.getValue(), batch))) {
                return;
            }
        }
    }

    private void takeFrom(long offset, String path, RecordBatch batch) {
        if (batch.baseOffset() != nextOffset) {
            // A misdirected write has a valid checksum, but its records are no metadata.
            throw new CorruptFileException(path, "offset " + batch.baseOffset() + " follows " + (nextOffset - 1));
        }
        nextOffset = batch.nextOffset();
        if (batch.baseOffset() >= offset && !batch.isControl()) {
            List<MetadataRecord> records = new ArrayList<>(batch.recordCount());
            SnapshotReader.decode(reader, batch, batch.baseOffset(), records);
            take(records);
        }
    }

    private void take(List<MetadataRecord> records) {
        for (MetadataRecord record : records) {
            switch (record.type()) {
                case FEATURE_LEVEL -> {
                    FeatureLevelRecord level = (FeatureLevelRecord) record.value();
                    features = features.withLevel(level.name(), level.featureLevel());
                }
                case BEGIN_TRANSACTION -> beforeTransaction = features;
                case ABORT_TRANSACTION -> features = beforeTransaction == null ? features : beforeTransaction;
                default -> {
                }
            }
        }
    }
}
