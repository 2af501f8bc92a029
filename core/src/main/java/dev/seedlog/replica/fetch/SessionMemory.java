package dev.seedlog.replica.fetch;

import dev.seedlog.request.memory.MemoryAccount;
import dev.seedlog.request.memory.MemoryBudget;

/**
 * Counts a cached fetch session's heap usage against the memory budget. If the session is evicted, the client sends one
 * full fetch.
 */
final class SessionMemory implements MemoryAccount.Owner {

    private final FetchSession session;
    private final String user;
    private final Runnable end;
    private final MemoryAccount account;

    /**
     * Opens the account.
     *
     * @param end removes the session
     */
    SessionMemory(MemoryBudget budget, FetchSession session, String user, Runnable end) {
        this.session = session;
        this.user = user;
        this.end = end;
        this.account = budget.open(this);
        if (session.ofFollower()) {
            account.markAsNode();
        }
        update();
    }

    /** Adjusts the session's memory charge after partitions were added or removed. */
    void update() {
        account.charge(session.memoryBytes() - account.bytes());
    }

    void close() {
        account.close();
    }

    @Override
    public String user() {
        return user;
    }

    @Override
    public void evict() {
        end.run();
    }
}
