package dev.seedlog.raft;

/**
 * A control record that changes the voter set or the kraft.version. The record takes effect as soon as it is appended,
 * even if it is uncommitted, and is undone if it is truncated (Raft, section 4.1; KIP-853).
 */
public sealed interface ControlRecord {

    long offset();

    /** The same record at another offset. A snapshot's control records take effect at the snapshot's last offset. */
    ControlRecord at(long otherOffset);

    /** A VotersRecord. */
    record Voters(long offset, VoterSet voters) implements ControlRecord {

        @Override
        public ControlRecord at(long otherOffset) {
            return new Voters(otherOffset, voters);
        }
    }

    /** A KRaftVersionRecord. */
    record Version(long offset, int kraftVersion) implements ControlRecord {

        @Override
        public ControlRecord at(long otherOffset) {
            return new Version(otherOffset, kraftVersion);
        }
    }
}
