package dev.seedlog.request.memory;

import org.jspecify.annotations.Nullable;

/**
 * The memory of one request in a {@link MemoryAccount}. The charge ends when the request has ended and no holder
 * retains the memory, in either order.
 */
public final class MemoryCharge implements Retainable {
    private final @Nullable MemoryAccount account;
    /** The class whose allowance the retained memory counts against. Null if no request waits for this memory. */
    private final @Nullable RequestClass drainingClass;
    private long bytes;
    private long drainingBytes;
    private int holders;
    private int parkedHolders;
    private boolean hasRequestEnded;

    /**
     * @param account null for a request that no budget limits
     * @param requestClass null for a request that another event loop has admitted
     */
    public MemoryCharge(@Nullable MemoryAccount account, @Nullable RequestClass requestClass) {
        this.account = account;
        this.drainingClass = requestClass;
    }

    /** Charges more memory, or less if the number is negative. Has no effect after the charge has ended. */
    public void add(long moreBytes) {
        if (holders > 0 || !hasRequestEnded) {
            change(moreBytes, holders > 0 ? moreBytes : 0);
        }
    }

    long bytes() {
        return bytes;
    }

    /** Treats the request as a long poll, which the caller must end. */
    public LongPoll beginLongPoll() {
        return LongPoll.begin(this, account);
    }

    /** Moves the charge from the shard's budget to the node's heap, if the charge is large and the heap has space. */
    public void reserveFromHeap() {
        if (account != null) {
            account.reserve(bytes);
        }
    }

    @Override
    public void retain() {
        if (holders++ == 0) {
            change(0, bytes);
        }
        updateDraining();
    }

    @Override
    public void release() {
        if (--holders == 0) {
            change(hasRequestEnded ? -bytes : 0, -bytes);
        }
        updateDraining();
    }

    @Override
    public void park() {
        parkedHolders++;
        updateDraining();
    }

    @Override
    public void unpark() {
        parkedHolders--;
        updateDraining();
    }

    /** Called when the request's response has been sent. */
    public void endRequest() {
        hasRequestEnded = true;
        if (holders == 0) {
            change(-bytes, 0);
        }
    }

    private void change(long moreBytes, long moreRetainedBytes) {
        bytes += moreBytes;
        if (account != null) {
            account.change(moreBytes, moreRetainedBytes);
        }
        updateDraining();
    }

    private void updateDraining() {
        long moreBytes = (holders > parkedHolders ? bytes : 0) - drainingBytes;
        drainingBytes += moreBytes;
        if (account != null && drainingClass != null && moreBytes != 0) {
            account.addDraining(drainingClass, moreBytes);
        }
    }
}
