package dev.seedlog.replica.leader;

import dev.seedlog.metadata.MinIsr;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.record.ValidationRules;

/**
 * The topic-level settings that a partition leader uses.
 *
 * @param rules the validation rules for produced batches
 * @param compressionLevels the levels for recompression
 * @param minInsyncReplicas {@code min.insync.replicas}
 */
public record TopicSettings(ValidationRules rules, CompressionLevels compressionLevels, MinIsr minInsyncReplicas) {
}
