package dev.seedlog.quorum.storage;

import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.MetadataReplayException;
import dev.seedlog.metadata.RecordApplier;
import dev.seedlog.quorum.snapshot.SnapshotReader;
import dev.seedlog.raft.SnapshotId;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import dev.seedlog.wire.metadata.MetadataRecordType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the metadata that Seedlog or Apache Kafka has stored on disk, without modifying or locking any files. Any
 * feature level is accepted. Reading stops at the first corruption, which the node repairs or reports later when it
 * opens the log.
 *
 * <p>The resulting image reflects the latest snapshot and the log that follows it. Bootstrap records are included only
 * if the log is empty and this node might still append them.
 */
public final class StoredMetadata {

    private static final Logger LOG = LoggerFactory.getLogger(StoredMetadata.class);

    private final Disk disk;
    private final RecordReader reader;
    private final SnapshotReader files;
    private final Set<MetadataRecordType> types;
    private MetadataImage image = MetadataImage.EMPTY;
    private @Nullable MetadataImage beforeTransaction;
    private long nextOffset;

    private StoredMetadata(Disk disk, RecordReader reader, Set<MetadataRecordType> types) {
        this.disk = disk;
        this.reader = reader;
        this.files = new SnapshotReader(disk, reader);
        this.types = types;
    }

    /**
     * Builds a metadata image from the node's stored records, applying only the given record types.
     *
     * @throws MetadataReplayException if the type or version of any record is unknown
     * @throws CorruptFileException if the file with the bootstrap records is corrupt
     */
    public static MetadataImage imageOf(Disk disk, RecordReader reader, NodeConfig node,
            Set<MetadataRecordType> types) {
        StoredMetadata stored = new StoredMetadata(disk, reader, types);
        stored.read(node);
        return stored.image;
    }

    /** Returns whether the metadata log in the given log directory was last used by Apache Kafka. */
    public static boolean isOfKafka(Disk disk, String logDirectory) {
        return QuorumStateStore.isOfKafka(disk, logDirectory + "/" + MetadataLogOpener.PARTITION);
    }

    /** Whether the metadata log in a log directory is being fetched again. */
    public static boolean isUnderRepair(Disk disk, String logDirectory) {
        return MetadataRepair.isPending(disk, logDirectory + "/" + MetadataLogOpener.PARTITION);
    }

    private void read(NodeConfig node) {
        String directory = node.metadataLogDir();
        SnapshotId snapshot = SnapshotId.NONE;
        TreeMap<Long, String> segments = new TreeMap<>();
        String partition = directory + "/" + MetadataLogOpener.PARTITION;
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
                // The replica repairs or reports the corruption when it opens the log.
                return;
            }
        }
        readLog(segments, snapshot.endOffset());
        if (node.has(ProcessRole.CONTROLLER) && image.features().finalized().isEmpty()) {
            readBootstrap(node, snapshot);
        }
    }

    private void readBootstrap(NodeConfig node, SnapshotId snapshot) {
        boolean isVoter = !node.voters().isEmpty() || MetadataBootstrap.isSoleVoter(node);
        String checkpoint = node.metadataLogDir() + "/" + MetadataBootstrap.FILE;
        if (disk.exists(checkpoint)) {
            take(isVoter || snapshot.isPresent() ? files.read(checkpoint, 0).records() : List.of());
        } else if (snapshot.equals(SnapshotId.BOOTSTRAP)) {
            SnapshotReader.Content first =
                    files.read(node.metadataLogDir() + "/" + MetadataLogOpener.PARTITION + "/" + snapshot.fileName(),
                            0);
            take(isVoter || first.hasVoters() ? first.records() : List.of());
        }
    }

    /** Reads up to the first corruption, which recovery handles later. Segments before the snapshot are skipped. */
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
            // A batch from a misdirected write has a valid checksum, but does not contain metadata records.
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
                case BEGIN_TRANSACTION -> beforeTransaction = image;
                case ABORT_TRANSACTION -> image = beforeTransaction == null ? image : beforeTransaction;
                default -> apply(record);
            }
        }
    }

    private void apply(MetadataRecord record) {
        try {
            image = types.contains(record.type()) ? RecordApplier.ANY_VERSION.apply(image, record, nextOffset) : image;
        } catch (MetadataReplayException e) {
            LOG.debug("Skipped a record, because earlier ones are missing: {}", e.getMessage());
        }
    }
}
