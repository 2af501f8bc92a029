package dev.seedlog.log.scrub;

import dev.seedlog.env.event.RepairEvent;
import dev.seedlog.log.FlushTracker;
import dev.seedlog.log.LogState;
import dev.seedlog.log.LogStorage;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.PartitionMetadata;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a log's metadata files (topic id, leader epoch checkpoint and segment inventory) with the in-memory state,
 * and rewrites any file that differs.
 */
final class SmallFileScrub {

    private static final Logger LOGGER = LoggerFactory.getLogger(SmallFileScrub.class);

    private SmallFileScrub() {
    }

    /** Runs the check, unless a flush, metadata write or truncation is in progress. */
    static void run(LogStorage storage) {
        LogState log = storage.state;
        FlushTracker flushes = storage.flushes;
        if (!flushes.isIdle() || !storage.isAppendable()) {
            return;
        }
        List<String> corrupted = new ArrayList<>(0);
        if (!PartitionMetadata.read(log.context.disk(), log.context.probes(), log.directory()).equals(log.topicId())
                && !log.topicId().isZero()) {
            corrupted.add(LogFileNames.PARTITION_METADATA);
            PartitionMetadata.write(log.context.disk(), log.directory(), log.topicId());
            flushes.onCreated();
        }
        if (!flushes.verifyEpochs()) {
            corrupted.add(LogFileNames.LEADER_EPOCHS);
        }
        if (!flushes.inventory().verify()) {
            corrupted.add(LogFileNames.INVENTORY);
        }
        if (!corrupted.isEmpty()) {
            log.context.probes().report(LOGGER,
                    new RepairEvent.RewroteFiles(log.partition, corrupted.toString(), log.directory()));
            log.context.probes().hit("log.scrub.rewritten");
            flushes.request();
        }
    }
}
