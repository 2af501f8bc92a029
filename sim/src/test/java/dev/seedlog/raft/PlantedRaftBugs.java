package dev.seedlog.raft;

import java.util.List;
import net.bytebuddy.asm.Advice;

/** The planted bugs of the Raft kernel. They are in its package because it is package-private. */
public final class PlantedRaftBugs {

    private PlantedRaftBugs() {
    }

    /** A leader that restarts leads again immediately, in the same epoch. */
    public static final class OldEpochResumed {
        private OldEpochResumed() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.This RoleChanges changes, @Advice.FieldValue("state") KernelState state) {
            if (state.role instanceof ResignedState && state.isVoter()) {
                state.role = new NomineeState(RaftRole.CANDIDATE, state.voters(), state.newElectionDeadline());
                changes.toLeader(List.of());
            }
        }
    }

    /** Entries of earlier epochs are committed as soon as a majority has them. */
    public static final class EarlierEpochCounted {
        private EarlierEpochCounted() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("state") KernelState state, @Advice.Argument(0) LeaderState leader) {
            long offset = leader.majorityEndOffset();
            if (offset <= leader.epochStartOffset && offset > leader.highWatermark) {
                leader.highWatermark = offset;
                state.commitOfLeader(offset);
            }
        }
    }
}
