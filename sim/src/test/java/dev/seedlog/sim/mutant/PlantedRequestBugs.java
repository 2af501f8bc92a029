package dev.seedlog.sim.mutant;

import net.bytebuddy.asm.Advice;

/** Bugs that only requests of unusual versions show. */
final class PlantedRequestBugs {

    private PlantedRequestBugs() {
    }

    /** Builds the response of version 3, whatever the version of the request. */
    static final class NewestVersionAssumed {
        private NewestVersionAssumed() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 1, readOnly = false) short version) {
            version = 3;
        }
    }
}
