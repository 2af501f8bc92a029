package dev.seedlog.logging;

import dev.seedlog.env.AuditBacklog;

/** The service provider for the backlog of the {@link AuditOutput} that is open when a node starts. */
public final class ProcessAuditBacklog implements AuditBacklog {

    private final AuditBacklog queue = AuditOutput.changeBacklog();

    @Override
    public long capacityBytes() {
        return queue.capacityBytes();
    }

    @Override
    public long currentWriteNanos() {
        return queue.currentWriteNanos();
    }

    @Override
    public boolean reserveIf(String user, long bytes, Condition condition) {
        return queue.reserveIf(user, bytes, condition);
    }

    @Override
    public void release(String user, long bytes) {
        queue.release(user, bytes);
    }
}
