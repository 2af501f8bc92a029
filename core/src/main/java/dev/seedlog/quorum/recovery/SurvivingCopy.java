package dev.seedlog.quorum.recovery;

import dev.seedlog.base.DurationText;
import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.log.directory.DirectoryIdentity;
import dev.seedlog.log.directory.MetaProperties;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.SidecarFormatCheck;
import dev.seedlog.metadata.BootstrapRecords;
import dev.seedlog.metadata.ImageLoader;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.quorum.snapshot.SnapshotLineage;
import dev.seedlog.quorum.snapshot.SnapshotReader;
import dev.seedlog.quorum.storage.CommittedOffsetFile;
import dev.seedlog.quorum.storage.MetadataCopy;
import dev.seedlog.quorum.storage.MetadataLogOpener;
import dev.seedlog.quorum.storage.MetadataRepair;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.quorum.storage.QuorumStateStore;
import dev.seedlog.raft.SnapshotId;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** A copy of one node's metadata log that {@link QuorumRecovery} can use to rebuild a lost quorum. */
final class SurvivingCopy {

    private static final int MAX_SHOWN_TOPICS = 20;

    private final String source;
    private final String ending;
    private final @Nullable MetaProperties owner;
    private final MetadataCopy files;
    private final long committedOffset;
    private final int knownEpoch;
    private final TreeMap<Long, QuorumObserver.CommittedBatch> batches = new TreeMap<>();
    private final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
    private final MetadataImage image;
    private final boolean endsInTransaction;
    private int sizeBytes;

    private SurvivingCopy(Disk disk, RecordReader records, String source, String directory, String ending) {
        SidecarFormatCheck.checkPartitionDirectory(disk, directory);
        this.source = source;
        this.ending = ending;
        this.owner = DirectoryIdentity.read(disk, directory.substring(0, Math.max(0, directory.lastIndexOf('/'))));
        this.files = MetadataCopy.read(disk, records, directory, ending, Long.MAX_VALUE, this::add);
        this.committedOffset =
                Math.max(CommittedOffsetFile.read(disk, directory, ending), files.snapshot().endOffset());
        this.knownEpoch = Math.max(files.end().epoch(), epochIn(disk, directory));
        ImageLoader loader = load(disk, records);
        this.endsInTransaction = loader.inTransaction();
        if (endsInTransaction) {
            loader.records(files.end().offset(), files.end().epoch(), files.lastTimestampMs(),
                    List.of(BootstrapRecords.abortTransaction()));
        }
        this.image = loader.latest();
    }

    /**
     * Returns the copies found at a path: the live log and, if a repair is pending, each set of quarantined files.
     *
     * @param source a log directory, or the directory of a metadata log
     */
    static List<SurvivingCopy> at(Disk disk, RecordReader records, String source) {
        String below = source + "/" + MetadataLogOpener.PARTITION;
        String directory = disk.exists(below) ? below : source;
        boolean isUnderRepair = MetadataRepair.isPending(disk, directory);
        SortedSet<String> endings = new TreeSet<>();
        for (DirectoryEntry entry : disk.list(directory)) {
            int quarantined = entry.name().indexOf("." + MetadataRepair.REASON + "-");
            if (MetadataCopy.hasRecords(entry.name())) {
                endings.add("");
            } else if (isUnderRepair && quarantined > 0) {
                endings.add(entry.name().substring(quarantined));
            }
        }
        return endings.stream().map(ending -> new SurvivingCopy(disk, records, source, directory, ending)).toList();
    }

    private static int epochIn(Disk disk, String directory) {
        try {
            return QuorumStateStore.read(disk, directory).epoch();
        } catch (CorruptFileException e) {
            // The stored epoch is not essential, because recovery picks an epoch far above the log's last epoch.
            return 0;
        }
    }

    private void add(RecordBatch batch) {
        batches.put(batch.baseOffset(), QuorumObserver.CommittedBatch.of(batch));
        bytes.putBytes(sizeBytes, batch.buffer(), batch.bufferOffset(), batch.sizeBytes());
        sizeBytes = Math.addExact(sizeBytes, batch.sizeBytes());
    }

    /** Replays the copy, which also shows that a node can start with it. */
    private ImageLoader load(Disk disk, RecordReader records) {
        ImageLoader loader = new ImageLoader(SupportedFeatures.CURRENT);
        SnapshotId snapshot = files.snapshot();
        if (snapshot.isPresent()) {
            loader.snapshot(snapshot.endOffset(), snapshot.epoch(), -1,
                    new SnapshotReader(disk, records).readState(files.snapshotPath(), snapshot).records());
        }
        BatchCursor cursor = new BatchCursor().wrap(new UnsafeBuffer(batchBytes()), 0, sizeBytes);
        while (cursor.next() == BatchCursor.Step.BATCH) {
            RecordBatch batch = cursor.batch();
            if (!batch.isControl()) {
                List<MetadataRecord> decoded = new ArrayList<>();
                SnapshotReader.decode(records, batch, batch.baseOffset(), decoded);
                loader.records(batch.baseOffset(), batch.partitionLeaderEpoch(), batch.maxTimestamp(), decoded);
            }
        }
        return loader;
    }

    /** Returns whether this copy and a later copy contain records that cannot belong to the same Raft log. */
    boolean contradicts(SurvivingCopy later) {
        for (QuorumObserver.CommittedBatch batch : batches.values()) {
            QuorumObserver.CommittedBatch other = later.batches.get(batch.baseOffset());
            if (other != null && !other.equals(batch)
                    && (other.epoch() == batch.epoch() || batch.baseOffset() < committedOffset)) {
                return true;
            }
        }
        boolean overlaps = files.end().offset() > later.files.snapshot().endOffset();
        return !overlaps && owner != null && SnapshotLineage.contradiction(image, later.image, owner.nodeId()) != null;
    }

    /** Returns output lines that describe this copy to the operator. */
    List<String> describe(long nowMs) {
        List<String> lines = new ArrayList<>();
        lines.add("  " + name());
        lines.add(files.end().offset() == 0 ? "      no usable records" : "      epoch " + files.end().epoch()
                + ", end offset " + files.end().offset() + ", last record "
                + DurationText.describe(nowMs - files.lastTimestampMs()) + " ago; topics: "
                + image.topics().byId().size()
                + ", brokers: " + image.cluster().brokers().size());
        Set<String> topics = image.topics().idByName().keySet();
        if (!topics.isEmpty()) {
            lines.add("      " + topics.stream().limit(MAX_SHOWN_TOPICS).collect(Collectors.joining(", "))
                    + (topics.size() > MAX_SHOWN_TOPICS ? ", ..." : ""));
        }
        try {
            files.requireIntact(committedOffset);
        } catch (CorruptFileException e) {
            lines.add("      corrupt: " + e.getMessage());
        }
        return lines;
    }

    /** A display name that includes the path and the node id. */
    String name() {
        return source + (owner == null ? "" : " (node " + owner.nodeId() + ")")
                + (ending.isEmpty() ? "" : ", files *" + ending);
    }

    /** The path at which this copy was found. */
    String source() {
        return source;
    }

    /** The cluster id, or null if {@code meta.properties} was not copied along with the log. */
    @Nullable String clusterId() {
        return owner == null ? null : owner.clusterId();
    }

    /** The metadata, without the records of an open transaction. */
    MetadataImage image() {
        return image;
    }

    /** Whether the copy ends within a transaction (KIP-868). */
    boolean endsInTransaction() {
        return endsInTransaction;
    }

    MetadataCopy files() {
        return files;
    }

    /** The offset below which the source node knew the log to be committed. A corrupt copy may end earlier. */
    long committedOffset() {
        return committedOffset;
    }

    /** The latest epoch known to the source node. */
    int knownEpoch() {
        return knownEpoch;
    }

    /** The usable batches after the snapshot. */
    byte[] batchBytes() {
        return Arrays.copyOf(bytes.byteArray(), sizeBytes);
    }
}
