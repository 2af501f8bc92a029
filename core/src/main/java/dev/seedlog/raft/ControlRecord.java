package dev.seedlog.raft;

/**
 * A control record that changes the voter set or the kraft.version. It is in force as soon as it is in the log,
 * committed or not, until it is truncated (Raft, section 4.1; KIP-853).
 */
public sealed interface ControlRecord {

    long offset();

    /** The same record at another offset. Those of a snapshot are in force from its last offset on. */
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
