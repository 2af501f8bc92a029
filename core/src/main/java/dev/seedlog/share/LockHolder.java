package dev.seedlog.share;

import dev.seedlog.machine.StateBudget;

/**
 * The client that acquired a record, and whose quota applies if the record is written to a dead-letter topic.
 *
 * @param user the name under which the client's resource usage is added up
 * @param principalName the user name for quota lookups
 * @param clientId empty if the client has no id
 */
public record LockHolder(String user, String principalName, String clientId) {

    /** The holder of records that were loaded from the share coordinator. Only default quotas match it. */
    public static final LockHolder UNKNOWN = new LockHolder("(unknown)", "(unknown)", "(unknown)");

    long sizeBytes() {
        return StateBudget.sizeBytes(user) + StateBudget.sizeBytes(clientId);
    }
}
