package dev.seedlog.quorum;

import dev.seedlog.env.Probes;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.change.ClusterChanges;
import dev.seedlog.metadata.change.MetadataChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs committed metadata changes for operators. If many partitions change together, as when a broker is fenced, INFO
 * gets a summary and DEBUG gets the individual partitions. Unclean elections are always logged individually, because
 * they may have lost records.
 */
final class MetadataChangeLog {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterChanges.class);
    private static final int MAX_PARTITION_LINES = 100;

    private MetadataChangeLog() {
    }

    static void write(MetadataDelta delta, Probes probes) {
        boolean isLarge = delta.partitions().size() > MAX_PARTITION_LINES;
        Map<String, List<MetadataChange.OfPartition>> byKind = new TreeMap<>();
        ClusterChanges.forEachChange(delta, change -> {
            if (isLarge && change instanceof MetadataChange.OfPartition partition && !isUnclean(partition)) {
                probes.happened(change);
                byKind.computeIfAbsent(kindOf(partition), any -> new ArrayList<>()).add(partition);
                if (LOG.isDebugEnabled()) {
                    LOG.debug("Partition {}: {}", partition.partition(), partition.summary());
                }
            } else {
                probes.report(LOG, change);
            }
        });
        byKind.forEach((kind, changes) -> LOG.info("{} partition(s) {}; for example {}: {}", changes.size(), kind,
                changes.get(0).partition(), changes.get(0).summary()));
    }

    private static boolean isUnclean(MetadataChange.OfPartition change) {
        PartitionImage was = change.was();
        int leader = change.is().leader();
        return was != null && change.is().hasLeader() && !was.isInSyncOrEligible(leader);
    }

    private static String kindOf(MetadataChange.OfPartition change) {
        PartitionImage was = change.was();
        if (was == null) {
            return "created";
        } else if (was.leader() != change.is().leader()) {
            return change.is().hasLeader() ? "changed leader" : "went offline";
        }
        return was.assignment().equals(change.is().assignment()) ? "changed ISR, ELR or epoch"
                : "changed replicas or log directories";
    }
}
