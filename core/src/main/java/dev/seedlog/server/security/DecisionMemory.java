package dev.seedlog.server.security;

import dev.seedlog.request.memory.MemoryAccount;
import dev.seedlog.request.memory.MemoryBudget;

/**
 * Accounts for the memory used by an authorizer's result cache. The entire cache is cleared when it grows too large or
 * the shard runs low on memory.
 */
final class DecisionMemory implements MemoryAccount.Owner {

    /** The estimated memory of a decision or of a client, without its name. */
    private static final int ENTRY_BYTES = 256;
    private static final int BUDGET_PART = 16;

    private final MemoryAccount account;
    private final long maxBytes;
    private final Runnable dropAll;

    DecisionMemory(MemoryBudget budget, Runnable dropAll) {
        this.account = budget.open(this);
        this.maxBytes = budget.limitBytes() / BUDGET_PART;
        this.dropAll = dropAll;
    }

    /** Charges an entry that is kept under a name. */
    void add(String name) {
        account.charge(ENTRY_BYTES + (long) Character.BYTES * name.length());
    }

    boolean isFull() {
        return account.bytes() > maxBytes;
    }

    @Override
    public String user() {
        return "the authorization cache";
    }

    @Override
    public void evict() {
        dropAll.run();
        account.charge(-account.bytes());
    }
}
