package dev.seedlog.base;

/**
 * A token bucket rate limiter. Taking more tokens than are available puts the bucket in debt, which is repaid over
 * time. Unused tokens accumulate for a limited burst window. If callers wait for the debt to be repaid, they take at
 * most {@code rate * (interval + burst window)} tokens in any interval, plus one request.
 */
public final class TokenBucket {

    private static final double NANOS_PER_SECOND = 1e9;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final long savingNanos;
    private double perSecond;
    private double balance;
    private long paidUntilNanos;
    private long takenAtNanos;

    /** Starts without a rate, and with all that can be saved once it has one. */
    public TokenBucket(long savingNanos, long nowNanos) {
        this.savingNanos = savingNanos;
        this.paidUntilNanos = nowNanos - savingNanos;
        this.takenAtNanos = nowNanos;
    }

    /** Sets the rate from now on. */
    public void limit(long nowNanos, double newPerSecond) {
        if (newPerSecond != perSecond) {
            pay(nowNanos);
            perSecond = newPerSecond;
            pay(nowNanos);
        }
    }

    /** The present rate; 0 before the first one. */
    public double perSecond() {
        return perSecond;
    }

    /** Takes tokens, also if there are not enough. */
    public void take(long nowNanos, double amount) {
        pay(nowNanos);
        balance -= amount;
        takenAtNanos = nowNanos;
    }

    /** The time until nothing is owed; 0 if nothing is. */
    public long nanosOwed(long nowNanos) {
        return nanosOwedAfter(nowNanos, 0);
    }

    /** The time until nothing would be owed if tokens were taken. */
    public long nanosOwedAfter(long nowNanos, double amount) {
        pay(nowNanos);
        double left = balance - amount;
        if (left >= 0) {
            return 0;
        }
        // The cast limits the result to the largest number.
        return perSecond <= 0 ? savingNanos : (long) StrictMath.ceil(-left / perSecond * NANOS_PER_SECOND);
    }

    /** A time that is owed in milliseconds, rounded up, so that nothing is owed after it. */
    public static int toMillis(long nanosOwed) {
        long roundedUp = nanosOwed / NANOS_PER_MILLI + (nanosOwed % NANOS_PER_MILLI > 0 ? 1 : 0);
        return (int) Math.min(Integer.MAX_VALUE, roundedUp);
    }

    /** The saved tokens; negative if tokens are owed. */
    public double left(long nowNanos) {
        pay(nowNanos);
        return balance;
    }

    /** Whether it is as good as a new one. */
    public boolean isFull(long nowNanos) {
        pay(nowNanos);
        return perSecond <= 0 ? nowNanos - takenAtNanos >= savingNanos : balance >= maxSaved();
    }

    private void pay(long nowNanos) {
        if (perSecond > 0) {
            double earned = (nowNanos - paidUntilNanos) / NANOS_PER_SECOND * perSecond;
            balance = Math.min(maxSaved(), balance + earned);
            paidUntilNanos = nowNanos;
        }
    }

    private double maxSaved() {
        return savingNanos / NANOS_PER_SECOND * perSecond;
    }
}
