package dev.seedlog.histories;

import org.jspecify.annotations.Nullable;

/**
 * A logical client thread in a history. A lane runs one process at a time, and each process runs one operation at a
 * time.
 */
public final class Lane {

    private final EntryWriter entries;
    private final int concurrency;
    private int process;
    private @Nullable Invocation open;

    /** A lane. {@code process} is its first process, and the next one is larger by {@code concurrency}. */
    Lane(EntryWriter entries, int process, int concurrency) {
        this.entries = entries;
        this.process = process;
        this.concurrency = concurrency;
    }

    /** The number of the current process. */
    public int process() {
        return process;
    }

    /** Whether no operation is open. */
    public boolean idle() {
        return open == null;
    }

    /** Starts an operation. */
    public Invocation invoke(F f, OpValue value) {
        return invoke(f, value, Extras.NONE);
    }

    /**
     * Starts an operation with attributes.
     *
     * @throws IllegalStateException if an operation is open
     */
    public Invocation invoke(F f, OpValue value, Extras extras) {
        if (open != null) {
            throw new IllegalStateException("process " + process + " has not completed " + open.invoked());
        }
        open = new Invocation(this::complete, entries.write(process, OpType.INVOKE, f, value, extras));
        return open;
    }

    /** Abandons the client. An open operation gets an unknown outcome, and another process continues. */
    public void crash() {
        if (open != null) {
            open.info(Extras.of(Extras.ERROR, new Keyword("crashed")));
        } else {
            invoke(F.CRASH, OpValue.NIL).info(Extras.NONE);
        }
    }

    @Nullable Invocation open() {
        return open;
    }

    private Op complete(Invocation invocation, OpType type, OpValue value, Extras extras) {
        if (open != invocation) {
            throw new IllegalStateException("completed twice: " + invocation.invoked());
        }
        Op op = entries.write(process, type, invocation.invoked().f(), value, extras);
        open = null;
        if (type == OpType.INFO) {
            process = Math.addExact(process, concurrency);
        }
        return op;
    }
}
