package dev.seedlog.node;

import dev.seedlog.metadata.BootstrapRecords;
import dev.seedlog.metadata.ClusterFeatures;
import dev.seedlog.metadata.MetadataRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * The options of {@code FormatProgram}.
 *
 * @param clusterId the id of the cluster
 * @param standalone whether this controller founds the quorum as its only voter; others are added later
 * @param ignoreFormatted whether formatted directories are left as they are; otherwise they are rejected
 * @param features the first feature levels of the cluster; equal for all of its controllers
 * @param credentials the first credentials of SCRAM; equal for all of its controllers
 */
public record FormatOptions(String clusterId, boolean standalone, boolean ignoreFormatted, ClusterFeatures features,
        List<MetadataRecord> credentials) {

    /** Copies the credentials. */
    public FormatOptions {
        credentials = List.copyOf(credentials);
    }

    /** Options with the latest features. */
    public FormatOptions(String clusterId, boolean standalone, boolean ignoreFormatted) {
        this(clusterId, standalone, ignoreFormatted, ClusterFeatures.LATEST, List.of());
    }

    /** The first records of the cluster. */
    List<MetadataRecord> firstRecords() {
        List<MetadataRecord> records = new ArrayList<>(BootstrapRecords.checkpoint(features));
        records.addAll(credentials);
        return records;
    }
}
