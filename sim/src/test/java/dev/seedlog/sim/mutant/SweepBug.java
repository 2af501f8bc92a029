package dev.seedlog.sim.mutant;

import java.util.List;
import net.bytebuddy.asm.Advice;

/** Takes out one of the two rules for bad files. The sample of the sweep finds each. */
enum SweepBug {
    /** Every text file has the same checksum, so a corrupt file is trusted. */
    SMALL_FILES_BELIEVED(Bug.in("log.file.CheckpointText", "checksumOf/1", PlantedBugs.Nothing.class)),
    /** A start, the scrubber and a follower take each gap in a log for a compaction. */
    GAPS_BELIEVED(SingleFaultBug.MISSING_SEGMENT_OVERLOOKED.bug(),
            Bug.in("log.integrity.LogView", "isLoss/2", PlantedBugs.Nothing.class),
            Bug.in("replica.follower.ReplicaFetcher", "gapsBelow/1", Everywhere.class));

    static final String STORY = "theSampleKeepsTheGuarantees";

    private final List<Bug> parts;

    SweepBug(Bug... parts) {
        this.parts = List.of(parts);
    }

    List<Bug> parts() {
        return parts;
    }

    /** Returns the highest offset. */
    static final class Everywhere {
        private Everywhere() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long offset) {
            offset = Long.MAX_VALUE;
        }
    }
}
