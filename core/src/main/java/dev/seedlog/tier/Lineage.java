package dev.seedlog.tier;

import dev.seedlog.log.LeaderEpochs;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegments;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Compares uploaded records with a local log by their leader epochs. Equal epochs at an offset mean equal logs. */
final class Lineage {
    private Lineage() {
    }

    /** Whether the log has the record before {@code endOffset}, and it is of this epoch. */
    static boolean endsWith(PartitionLog log, long endOffset, int epoch) {
        return epoch >= 0 && endOffset > log.logStartOffset() && endOffset <= log.logEndOffset()
                && log.leaderEpochs().epochOf(endOffset - 1) == epoch;
    }

    /**
     * Whether uploads that reach the end of a log are at least as recent: it is their prefix, or they have replaced its
     * last records.
     *
     * @param writerEpoch the last leader that has written to the store, in case that all uploads have expired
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
     * The offset from which a manifest no longer describes a leader's log. Below the manifest's end, that needs an
     * unclean election or a loss of data.
     */
    static long agreedEnd(PartitionLog log, PartitionManifest manifest) {
        RemoteSegments uploaded = manifest.segments();
        LeaderEpochs local = log.leaderEpochs();
        // The manifest cannot know records of later leaders. Not even its start offset applies to them.
        long writerEnd = log.endOffsetFor(manifest.leaderEpoch()).endOffset();
        long limit = Math.min(uploaded.endOffset(), writerEnd < 0 ? log.logEndOffset() : writerEnd);
        long localStart = log.logStartOffset();
        SortedSet<Long> changes = new TreeSet<>(List.of(uploaded.startOffset(), localStart));
        uploaded.epochs().forEach(entry -> changes.add(entry.startOffset()));
        local.entries().forEach(entry -> changes.add(entry.startOffset()));
        for (long offset : changes.headSet(limit)) {
            int uploadedEpoch = uploaded.epochOf(offset);
            // Of the records before its start, the log only knows that they have no later epoch than its first one.
            int localEpoch = local.epochOf(Math.max(offset, localStart));
            if (uploadedEpoch >= 0 && localEpoch >= 0
                    && (offset < localStart ? uploadedEpoch > localEpoch : uploadedEpoch != localEpoch)) {
                return offset;
            }
        }
        return limit;
    }
}
