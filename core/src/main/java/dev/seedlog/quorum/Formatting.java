package dev.seedlog.quorum;

/** The ways to format an empty metadata directory. */
public enum Formatting {

    /** Not at all: the directory must have been formatted before. */
    NONE,
    /** As a voter: the only one of a new cluster, or a static one. */
    VOTER,
    /** As a static voter that may have lost its disk. It does not vote before it has asked the other voters. */
    PROVISIONAL_VOTER,
    /** As an observer, which gets its metadata from other nodes. */
    OBSERVER
}
