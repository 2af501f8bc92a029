package dev.seedlog.node.migration;

import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.record.RecordReader;

/**
 * Checks a migration between Apache Kafka and Seedlog in advance, looking for blockers and behavior changes. The check
 * neither modifies nor locks any files, so it can be used while the node is running.
 */
public sealed interface MigrationCheck permits MigrationToSeedlog, MigrationToKafka {

    /** Creates a check for migrating from Kafka to a Seedlog node with the given heap size. */
    static MigrationCheck toSeedlog(MigrationFindings findings, long heapBytes) {
        return new MigrationToSeedlog(findings, heapBytes);
    }

    /** Creates a check for migrating from Seedlog to Kafka. */
    static MigrationCheck toKafka(MigrationFindings findings) {
        return new MigrationToKafka(findings);
    }

    /** Checks the files of a node, and returns its copy of the metadata. */
    MetadataImage checkNode(ShardEnv env, RecordReader reader, NodeConfig node);

    /** Checks a cluster's features, topics and settings. The image only needs to contain these parts. */
    void checkCluster(MetadataImage image);
}
