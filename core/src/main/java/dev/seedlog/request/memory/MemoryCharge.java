package dev.seedlog.request.memory;

import org.jspecify.annotations.Nullable;

/**
 * The memory of one request in a {@link MemoryAccount}. The charge ends when the request has ended and no holder
 * retains the memory, in either order.
 */
public final class MemoryCharge implements Retainable {
    private final @Nullable MemoryAccount account;
    private long bytes;
    private long decodedBytes;
    private int holders;
    private boolean hasRequestEnded;

    /** @param account null for a request that no budget limits */
    public MemoryCharge(@Nullable MemoryAccount account) {
        this.account = account;
    }

    /** Charges more memory, or less if the number is negative. Has no effect after the charge has ended. */
    public void add(long moreBytes) {
        if (holders > 0 || !hasRequestEnded) {
            change(moreBytes, holders > 0 ? moreBytes : 0);
        }
    }

    /** Counts the current charge as a large request, which the user's later large requests may wait for. */
    public void countAsLargeRequest() {
        setDecoded(bytes);
    }

    private void setDecoded(long newBytes) {
        if (account != null) {
            account.addDecoded(newBytes - decodedBytes);
        }
        decodedBytes = newBytes;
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
    }

    @Override
    public void release() {
        if (--holders == 0) {
            change(hasRequestEnded ? -bytes : 0, -bytes);
        }
    }

    /** Called when the request's response has been sent. */
    public void endRequest() {
        hasRequestEnded = true;
        setDecoded(0);
        if (holders == 0) {
            change(-bytes, 0);
        }
    }

    private void change(long moreBytes, long moreRetainedBytes) {
        bytes += moreBytes;
        if (account != null) {
            account.change(moreBytes, moreRetainedBytes);
        }
    }
}
