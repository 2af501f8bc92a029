package dev.seedlog.tier;

import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.epoch.LeaderEpochCache;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegments;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Uses leader epochs to determine whether a partition's remote segments and local log share the same history. Two logs
 * that have the same leader epoch at an offset are identical up to that offset.
 */
final class Lineage {
    private Lineage() {
    }

    /** Returns whether the log contains offset {@code endOffset - 1} and that offset has the given leader epoch. */
    static boolean endsWith(PartitionLog log, long endOffset, int epoch) {
        return epoch >= 0 && endOffset > log.logStartOffset() && endOffset <= log.logEndOffset()
                && log.leaderEpochs().epochOf(endOffset - 1) == epoch;
    }

    /**
     * Returns whether the remote log is at least as recent as the local log: either the local log is a prefix of the
     * remote log, or the remote log supersedes the last local records. The remote log must extend at least to the local
     * log end offset.
     *
     * @param writerEpoch the epoch of the last leader that wrote to the object store, used if all remote segments have
     *     expired
     */
    static boolean precedes(PartitionLog log, RemoteSegments uploaded, int writerEpoch) {
        long lastOffset = log.logEndOffset() - 1;
        int uploadedEpoch =
                uploaded.all().isEmpty() ? writerEpoch : uploaded.epochOf(Math.max(lastOffset, uploaded.startOffset()));
        int localEpoch = log.leaderEpochs().epochOf(lastOffset);
        return uploaded.endOffset() > log.logEndOffset() ? localEpoch <= uploadedEpoch
                : localEpoch < 0 || localEpoch == uploadedEpoch;
    }

    /**
     * Returns the offset at which the manifest stops matching the leader's log. This is the manifest's end offset,
     * unless there was an unclean election or data loss.
     */
    static long agreedEnd(PartitionLog log, PartitionManifest manifest) {
        RemoteSegments uploaded = manifest.segments();
        LeaderEpochCache local = log.leaderEpochs();
        // Nothing in the manifest, not even its start offset, applies to records written by later leaders.
        long writerEnd = log.endOffsetFor(manifest.leaderEpoch()).endOffset();
        long limit = Math.min(uploaded.endOffset(), writerEnd < 0 ? log.logEndOffset() : writerEnd);
        long localStart = log.logStartOffset();
        SortedSet<Long> changes = new TreeSet<>(List.of(uploaded.startOffset(), localStart));
        uploaded.epochs().forEach(entry -> changes.add(entry.startOffset()));
        local.entries().forEach(entry -> changes.add(entry.startOffset()));
        for (long offset : changes.headSet(limit)) {
            int uploadedEpoch = uploaded.epochOf(offset);
            // For records below the local log start offset, we only know that their epoch cannot be higher than the
            // epoch of the first local record.
            int localEpoch = local.epochOf(Math.max(offset, localStart));
            if (uploadedEpoch >= 0 && localEpoch >= 0
                    && (offset < localStart ? uploadedEpoch > localEpoch : uploadedEpoch != localEpoch)) {
                return offset;
            }
        }
        return limit;
    }
}
