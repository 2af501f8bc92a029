package dev.seedlog.simjvm;

import dev.seedlog.simjvm.agent.Agent;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Accesses the internal state of locks and conditions in {@code java.util.concurrent.locks}. The Java agent opens that
 * package for reflection.
 */
final class Synchronizers {

    private static final Field OWNER = field(AbstractOwnableSynchronizer.class, "exclusiveOwnerThread");
    private static final Field TAIL = field(AbstractQueuedSynchronizer.class, "tail");
    private static final Field PREVIOUS = field(TAIL.getType(), "prev");
    private static final Field WAITER = field(TAIL.getType(), "waiter");
    private static final Field STATUS = field(TAIL.getType(), "status");
    private static final Field LOCK = field(AbstractQueuedSynchronizer.ConditionObject.class, "this$0");
    private static final Field FIRST_WAITER = field(AbstractQueuedSynchronizer.ConditionObject.class, "firstWaiter");
    private static final Field NEXT_WAITER = field(FIRST_WAITER.getType(), "nextWaiter");

    private Synchronizers() {
    }

    /** The owner of the lock that a thread parks for. */
    static @Nullable Thread owner(@Nullable Object blocker) {
        return blocker instanceof AbstractOwnableSynchronizer ? (Thread) read(OWNER, blocker) : null;
    }

    /** The thread that holds a ReentrantLock, or else gets it next; null for any other blocker. */
    static @Nullable Thread ownerOrNext(@Nullable Object blocker) {
        if (!(blocker instanceof AbstractQueuedSynchronizer lock)
                || lock.getClass().getNestHost() != ReentrantLock.class) {
            return null;
        }
        Thread owner = owner(lock);
        return owner != null ? owner : lock.getFirstQueuedThread();
    }

    /** Removes the calling thread from the queue in which it parks. Its entry would block the threads behind it. */
    static void leaveQueue(@Nullable Object blocker) {
        try {
            if (blocker instanceof AbstractQueuedSynchronizer.ConditionObject) {
                Object node = ownNode(read(FIRST_WAITER, blocker), NEXT_WAITER);
                if (node != null) {
                    STATUS.setInt(node, 0);
                }
                leaveQueue(read(LOCK, blocker));
            } else if (blocker instanceof AbstractQueuedSynchronizer) {
                Method cancel = AbstractQueuedSynchronizer.class.getDeclaredMethod("cancelAcquire", TAIL.getType(),
                        boolean.class, boolean.class);
                cancel.setAccessible(true);
                cancel.invoke(blocker, ownNode(read(TAIL, blocker), PREVIOUS), false, false);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("failed to leave the queue of " + blocker, e);
        }
    }

    private static @Nullable Object ownNode(@Nullable Object first, Field link) {
        Object node = first;
        while (node != null && read(WAITER, node) != Thread.currentThread()) {
            node = read(link, node);
        }
        return node;
    }

    private static @Nullable Object read(Field field, Object target) {
        try {
            return field.get(target);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("failed to read " + field, e);
        }
    }

    private static Field field(Class<?> owner, String name) {
        try {
            Field field = owner.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("The simulation does not support the locks of " + Agent.jdk() + ".", e);
        }
    }
}
