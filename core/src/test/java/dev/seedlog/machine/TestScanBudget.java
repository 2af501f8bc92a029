package dev.seedlog.machine;

/** Lets each decision of a scan visit a fixed number of entries. */
public final class TestScanBudget implements ScanBudget {
    private int entriesPerSlice = Integer.MAX_VALUE;
    private long pauseNanos;
    private int visited;

    /** From now on, a scan pauses for a second after each entry. */
    public void slowDown() {
        entriesPerSlice = 1;
        pauseNanos = 1_000_000_000;
        visited = 0;
    }

    @Override
    public boolean isSpent() {
        return visited >= entriesPerSlice;
    }

    @Override
    public void spend(long work) {
        visited++;
    }

    @Override
    public long pauseNanos() {
        visited = 0;
        return pauseNanos;
    }
}
