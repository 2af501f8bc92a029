package dev.seedlog.log.recovery;

import net.bytebuddy.asm.Advice;

/** The planted bugs of a log's recovery. They are in its package because its draft is package-private. */
public final class PlantedRecoveryBugs {

    private PlantedRecoveryBugs() {
    }

    /** The log end is lowered after its comparison with the checkpoint, which would correct a wrong read. */
    public static final class LastForgotten {
        private LastForgotten() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue("log") RecoveringLog log) {
            if (log.logEndOffset > log.segments.active().baseOffset()) {
                log.logEndOffset--;
            }
        }
    }
}
