package dev.seedlog.sim.mutant;

import dev.seedlog.env.Disk;
import java.util.List;
import net.bytebuddy.asm.Advice;

/** Bugs that only a crash between two steps of a decision shows. */
final class PlantedWindowBugs {

    private PlantedWindowBugs() {
    }

    /** Deletes the files of a swap instead of completing it. */
    static final class SwapsDeleted {
        private SwapsDeleted() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(0) Disk disk, @Advice.Argument(1) String directory,
                @Advice.Argument(2) List<String> swaps) {
            for (String name : swaps) {
                disk.delete(directory + "/" + name);
            }
            swaps.clear();
        }
    }
}
