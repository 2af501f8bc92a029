package dev.seedlog.node.tool;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.metadata.BootstrapRecords;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.feature.ClusterFeatures;
import dev.seedlog.metadata.feature.MetadataVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * Options for {@code FormatProgram}.
 *
 * @param clusterId the id of the cluster
 * @param voters the initial dynamic voters; must be the same on all controllers that bootstrap the cluster
 * @param ignoreFormatted whether formatted directories are left as they are; otherwise they are rejected
 * @param features the initial feature levels; must be the same on all controllers
 * @param credentials the initial SCRAM credentials; must be the same on all controllers
 */
public record FormatOptions(String clusterId, InitialVoters voters, boolean ignoreFormatted, ClusterFeatures features,
        List<MetadataRecord> credentials) {

    /**
     * Copies the credentials.
     *
     * @throws ConfigException if the cluster id is invalid, or credentials are given for a metadata version that does
     *     not support SCRAM
     */
    public FormatOptions {
        if (clusterId.isBlank() || clusterId.chars().anyMatch(Character::isWhitespace)) {
            throw new ConfigException("--cluster-id '" + clusterId + "' is empty or contains whitespace");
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

    /** Returns the cluster's bootstrap records. */
    List<MetadataRecord> firstRecords() {
        List<MetadataRecord> records = new ArrayList<>(BootstrapRecords.checkpoint(features));
        records.addAll(credentials);
        return records;
    }
}
