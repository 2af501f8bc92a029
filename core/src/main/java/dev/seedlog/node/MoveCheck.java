package dev.seedlog.node;

import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.record.RecordReader;

/**
 * Finds what stops or changes the move of a node between Apache Kafka and Seedlog. It changes and locks no file, so the
 * node may be running.
 */
public sealed interface MoveCheck permits MoveToSeedlog, MoveToKafka {

    /** The check before Seedlog replaces Kafka, with a heap of this size. */
    static MoveCheck toSeedlog(MoveFindings findings, long heapBytes) {
        return new MoveToSeedlog(findings, heapBytes);
    }

    /** The check before Kafka replaces Seedlog. */
    static MoveCheck toKafka(MoveFindings findings) {
        return new MoveToKafka(findings);
    }

    /** Checks the files of a node, and returns its copy of the metadata. */
    MetadataImage checkNode(ShardEnv env, RecordReader reader, NodeConfig node);

    /** Checks the features, topics and settings of a cluster. The image needs nothing else. */
    void checkCluster(MetadataImage image);
}
