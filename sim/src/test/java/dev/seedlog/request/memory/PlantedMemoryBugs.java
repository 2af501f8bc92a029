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

    /** Lets no client request start while half of the budget is in use, whatever holds that memory. */
    public static final class ParkedMemoryAwaited {
        private ParkedMemoryAwaited() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Argument(0) MemoryAccount account, @Advice.FieldValue("usedBytes") long usedBytes,
                @Advice.FieldValue("limitBytes") long limitBytes, @Advice.Return(readOnly = false) boolean mayStart) {
            mayStart &= account.isOfNode() || usedBytes <= limitBytes / 2;
        }
    }
}
