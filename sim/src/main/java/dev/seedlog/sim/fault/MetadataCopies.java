package dev.seedlog.sim.fault;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.metadata.MetadataRecordCodec;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.raft.OffsetAndEpoch;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.wire.metadata.MetadataRecordType;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the metadata log copies from which a quorum can be recovered without contradicting the clients' history. A copy
 * is either complete, or is a backup that is missing only changes that {@code seedlog recover} compensates for.
 */
final class MetadataCopies implements QuorumObserver {

    /** Clients check that all other changes, such as new topics, settings and ACLs, are durable. */
    private static final Set<MetadataRecordType> LOSABLE = EnumSet.of(MetadataRecordType.PARTITION_CHANGE,
            MetadataRecordType.REGISTER_BROKER, MetadataRecordType.BROKER_REGISTRATION_CHANGE,
            MetadataRecordType.FENCE_BROKER, MetadataRecordType.UNFENCE_BROKER, MetadataRecordType.REGISTER_CONTROLLER,
            MetadataRecordType.PRODUCER_IDS, MetadataRecordType.NO_OP);

    private final MetadataCorruption corruption;
    private OffsetAndEpoch committedEnd = new OffsetAndEpoch(0, -1);
    /** The end offset of the last batch that must not be lost. */
    private long requiredEndOffset;
    /** Records are decoded only in runs that take a backup. */
    private boolean hasBackups;

    MetadataCopies(MetadataCorruption corruption) {
        this.corruption = corruption;
    }

    @Override
    public void committed(int nodeId, RecordBatch batch) {
        if (batch.nextOffset() > committedEnd.offset()) {
            committedEnd = new OffsetAndEpoch(batch.nextOffset(), batch.partitionLeaderEpoch());
            if (!hasBackups || !isLosable(batch)) {
                requiredEndOffset = batch.nextOffset();
            }
        }
    }

    private static boolean isLosable(RecordBatch batch) {
        try (Codecs codecs = new Codecs(CodecInstances.pureJava())) {
            RecordReader reader = new RecordReader(codecs);
            for (reader.wrap(batch); !batch.isControl() && reader.next();) {
                if (!LOSABLE
                        .contains(MetadataRecordCodec.read(requireNonNull(reader.value()), reader.offset()).type())) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Whether no fault has ever corrupted the node's metadata log. */
    boolean isIntact(ServerNode server) {
        return !corruption.hasCorrupted(server);
    }

    /** Copies the newest log of these nodes, as the repair guide describes. Empty if that log is not complete. */
    Optional<MetadataBackup> copyNewest(List<ServerNode> survivors) {
        return survivors.stream().filter(this::isIntact)
                .max(Comparator.comparing(MetadataCopies::metadataEndOf).thenComparing(ServerNode::isServing))
                .filter(server -> server.isServing() && metadataEndOf(server).epoch() == committedEnd.epoch()
                        && metadataEndOf(server).offset() >= committedEnd.offset())
                .map(server -> filesOf(server).backUp());
    }

    /** Backs up a log that ends with the last committed batch, if there is such a log. */
    Optional<MetadataBackup> backUp(List<ServerNode> servers) {
        hasBackups = true;
        return copyNewest(servers).filter(copy -> copy.endOffset() == committedEnd.offset());
    }

    boolean hasRequiredChanges(MetadataBackup backup) {
        return backup.endOffset() >= requiredEndOffset;
    }

    boolean isStale(MetadataBackup backup) {
        return backup.endOffset() < committedEnd.offset();
    }

    /** Forgets the batches after a stale backup, because the recovered quorum reuses their offsets. */
    void rewindTo(MetadataBackup backup) {
        committedEnd = new OffsetAndEpoch(backup.endOffset(), -1);
    }

    static MetadataFiles filesOf(ServerNode server) {
        return new MetadataFiles(server.node().disk(), server.metadataDirectory());
    }

    private static OffsetAndEpoch metadataEndOf(ServerNode server) {
        return endOf(server, MetadataFiles.PARTITION);
    }

    /** The end offset of a log, and the leader epoch of its last record; the epoch is -1 without such a record. */
    static OffsetAndEpoch endOf(ServerNode server, TopicPartition partition) {
        String directory = server.directoryOf(partition);
        if (directory == null) {
            return new OffsetAndEpoch(0, -1);
        }
        ReplicaLog log = ReplicaLog.read(server.node().disk(), directory, 0);
        return new OffsetAndEpoch(log.endOffset(),
                log.records().isEmpty() ? -1 : log.records().lastEntry().getValue().epoch());
    }
}
