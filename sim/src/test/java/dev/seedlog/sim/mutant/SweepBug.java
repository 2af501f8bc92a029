package dev.seedlog.sim.mutant;

/** Takes out one of the two rules for bad files. The sample of the sweep finds each. */
enum SweepBug {
    /** Each text file has the same checksum, so a damaged one is believed. */
    SMALL_FILES_BELIEVED(Bug.in("log.file.CheckpointText", "checksumOf/1", PlantedBugs.Nothing.class)),
    /** Each gap in a log has a reason. */
    GAPS_BELIEVED(Bug.in("log.LogView", "isLoss/2", PlantedBugs.Nothing.class));

    static final String STORY = "theSampleKeepsTheGuarantees";

    private final Bug bug;

    SweepBug(Bug bug) {
        this.bug = bug;
    }

    Bug bug() {
        return bug;
    }
}
