package dev.seedlog.sim.mutant;

import net.bytebuddy.asm.Advice;

/** Bugs that only extreme requests show. */
final class PlantedRequestBugs {

    private PlantedRequestBugs() {
    }

    /** Puts the whole client id into a member id, which may then be too long for a response. */
    static final class WholeClientId {
        private WholeClientId() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Argument(0) String name, @Advice.Argument(1) String uuid,
                         @Advice.Return(readOnly = false) String memberId) {
            memberId = name.concat("-").concat(uuid);
        }
    }
}
