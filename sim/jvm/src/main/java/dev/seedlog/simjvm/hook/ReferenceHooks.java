package dev.seedlog.simjvm.hook;

import dev.seedlog.simjvm.hook.Hook.At;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@link ReferenceQueue#remove} wait in virtual time. Many libraries have a cleanup thread that waits there.
 *
 * <p>Garbage collection is not deterministic, so {@code remove} behaves as if the collector never ran: it returns only
 * references on which the same process called {@link Reference#enqueue}, and discards all other references. Each
 * process has one instance of this class, which is also the monitor that the process's threads wait on.
 */
public final class ReferenceHooks {

    private static final String QUEUE = "java/lang/ref/ReferenceQueue.";
    private static final String REFERENCE = "Ljava/lang/ref/Reference;";

    private final Set<Reference<?>> explicitlyEnqueued = Collections.newSetFromMap(new IdentityHashMap<>());

    private ReferenceHooks() {
    }

    private static ReferenceHooks ofProcess() {
        return ScheduledThread.require().process().singleton(ReferenceHooks.class, ReferenceHooks::new);
    }

    @Hook(at = At.EXIT, of = "java/lang/ref/Reference.enqueue()Z")
    public static void onEnqueued(Reference<?> reference) {
        HookedThread self = ScheduledThread.scheduled();
        if (self != null && !self.isKilled()) {
            ofProcess().explicitlyEnqueued.add(reference);
            self.signal(ofProcess(), Integer.MAX_VALUE);
        }
    }

    @Hook(at = At.BODY, of = QUEUE + "remove()" + REFERENCE, when = "isScheduled")
    public static @Nullable Reference<?> remove(ReferenceQueue<?> queue) throws InterruptedException {
        return remove(queue, 0);
    }

    @Hook(at = At.BODY, of = QUEUE + "remove(J)" + REFERENCE, when = "isScheduled")
    public static @Nullable Reference<?> remove(ReferenceQueue<?> queue, long timeoutMs) throws InterruptedException {
        if (timeoutMs < 0) {
            throw new IllegalArgumentException("Negative timeout value");
        }
        ThreadHooks.checkAlive();
        HookedThread self = ScheduledThread.require();
        ReferenceHooks references = ofProcess();
        long timeoutNanos = timeoutMs == 0 ? HookedThread.FOREVER : TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        long startNanos = self.nanoTime();
        while (true) {
            long remainingNanos = timeoutNanos - (self.nanoTime() - startNanos);
            Reference<?> next = references.poll(queue);
            if (next != null || remainingNanos <= 0) {
                return next;
            }
            synchronized (references) {
                self.await(references, remainingNanos);
            }
        }
    }

    private @Nullable Reference<?> poll(ReferenceQueue<?> queue) {
        Reference<?> next = queue.poll();
        while (next != null && !explicitlyEnqueued.remove(next)) {
            next = queue.poll();
        }
        return next;
    }
}
