package dev.seedlog.request.memory;

import net.bytebuddy.asm.Advice;

/** Planted bugs that need access to the package of memory accounts. */
public final class PlantedMemoryBugs {

    private PlantedMemoryBugs() {
    }

    /** Treats an account's retained memory as ordinary memory, which closing the account releases. */
    public static final class NothingRetained {
        private NothingRetained() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.This MemoryAccount account) {
            account.change(0, -account.retainedBytes());
        }
    }
}
