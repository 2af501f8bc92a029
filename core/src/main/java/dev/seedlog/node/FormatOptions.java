package dev.seedlog.node;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.metadata.BootstrapRecords;
import dev.seedlog.metadata.ClusterFeatures;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.MetadataVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * The options of {@code FormatProgram}.
 *
 * @param clusterId the id of the cluster
 * @param voters the first dynamic voters; equal for all controllers that found the cluster
 * @param ignoreFormatted whether formatted directories are left as they are; otherwise they are rejected
 * @param features the first feature levels of the cluster; equal for all of its controllers
 * @param credentials the first credentials of SCRAM; equal for all of its controllers
 */
public record FormatOptions(String clusterId, InitialVoters voters, boolean ignoreFormatted, ClusterFeatures features,
        List<MetadataRecord> credentials) {

    /**
     * Copies the credentials.
     *
     * @throws ConfigException if the cluster id is invalid, or the metadata version has no credentials
     */
    public FormatOptions {
        if (clusterId.isBlank() || clusterId.chars().anyMatch(Character::isWhitespace)) {
            throw new ConfigException("--cluster-id '" + clusterId + "' is empty or contains blanks");
        }
        if (!credentials.isEmpty() && !features.version().hasScram()) {
            throw new ConfigException("--add-scram needs --release-version " + MetadataVersion.V3_5_IV2 + " or later");
        }
        credentials = List.copyOf(credentials);
    }

    /** Options for new directories, with the latest features. */
    public FormatOptions(String clusterId, InitialVoters voters) {
        this(clusterId, voters, false, ClusterFeatures.LATEST, List.of());
    }

    /** The first records of the cluster. */
    List<MetadataRecord> firstRecords() {
        List<MetadataRecord> records = new ArrayList<>(BootstrapRecords.checkpoint(features));
        records.addAll(credentials);
        return records;
    }
}
