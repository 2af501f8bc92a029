package dev.seedlog.metadata;

import dev.seedlog.metadata.feature.ClusterFeatures;
import dev.seedlog.metadata.feature.FeaturesImage;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.feature.UnsupportedFeatureException;
import dev.seedlog.wire.metadata.AbortTransactionRecord;
import dev.seedlog.wire.metadata.BeginTransactionRecord;
import dev.seedlog.wire.metadata.EndTransactionRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.pcollections.TreePMap;

/**
 * Builds the initial metadata records of a new cluster: the contents of {@code bootstrap.checkpoint}, and the records
 * that the first quorum leader appends.
 */
public final class BootstrapRecords {

    private BootstrapRecords() {
    }

    /**
     * The records of {@code bootstrap.checkpoint}: the metadata version, then the other features by name. Levels of 0
     * and {@code kraft.version} are left out; the quorum has control records for the latter.
     */
    public static List<MetadataRecord> checkpoint(MetadataVersion version, TreePMap<String, Short> levels) {
        List<MetadataRecord> records = new ArrayList<>();
        records.add(ImageSnapshot.feature(MetadataVersion.FEATURE, version.level()));
        for (Map.Entry<String, Short> level : levels.entrySet()) {
            boolean own = level.getKey().equals(MetadataVersion.FEATURE)
                    || level.getKey().equals(SupportedFeatures.KRAFT);
            if (!own && level.getValue() != 0) {
                records.add(ImageSnapshot.feature(level.getKey(), level.getValue()));
            }
        }
        return records;
    }

    /** The records of {@code bootstrap.checkpoint} of a new cluster. */
    public static List<MetadataRecord> checkpoint(ClusterFeatures features) {
        return checkpoint(features.version(), features.levels());
    }

    /** The records for bootstrapping a cluster with an object store. Such a cluster needs no rollback to Kafka. */
    public static List<MetadataRecord> withTiering(List<MetadataRecord> checkpoint) {
        List<MetadataRecord> records = new ArrayList<>(checkpoint);
        records.add(ImageSnapshot.feature(SupportedFeatures.SEEDLOG, (short) 1));
        return records;
    }

    /** The replacement for a missing {@code bootstrap.checkpoint}: the latest metadata version. */
    public static List<MetadataRecord> withoutCheckpoint() {
        return checkpoint(MetadataVersion.LATEST, TreePMap.empty());
    }

    /**
     * The records that the first leader appends to an empty log, in one transaction if the metadata version supports
     * that.
     *
     * @param checkpoint the records of {@code bootstrap.checkpoint}
     * @param minIsr this node's {@code min.insync.replicas}. With eligible leader replicas it becomes the
     *     cluster's value, because all brokers need the same (KIP-966)
     * @throws UnsupportedFeatureException if the checkpoint has features that are not supported
     */
    public static List<MetadataRecord> firstRecords(List<MetadataRecord> checkpoint, MinIsr minIsr) {
        FeaturesImage features = ImageSnapshot.image(checkpoint, SupportedFeatures.CURRENT).features();
        List<MetadataRecord> records = new ArrayList<>();
        boolean transaction = features.metadataVersionOrLowest().hasTransactions();
        if (transaction) {
            records.add(MetadataRecord.of(BeginTransactionRecord.builder().name("Bootstrap records").build()));
        }
        records.addAll(checkpoint);
        if (features.eligibleLeaderReplicasEnabled()) {
            records.addAll(ClusterMinIsr.ofFiles(minIsr).toRecords());
        }
        if (transaction) {
            records.add(MetadataRecord.of(EndTransactionRecord.builder().build()));
        }
        return records;
    }

    /** The first record of a new leader if its predecessor left a transaction open. */
    public static MetadataRecord abortTransaction() {
        return MetadataRecord.of(AbortTransactionRecord.builder().reason("Controller failover").build());
    }
}
