package dev.seedlog.machine;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the estimated heap usage of each entry (a group or a transactional id) in one coordinator partition, and
 * charges it to a {@link UserBudget}. An entry is charged to the user who most recently increased its size, except for
 * the part that is {@linkplain ReclaimableState reclaimable}.
 */
public final class EntrySizes {
    /** Holds the entries without a user that grow by requests of brokers, which do not name their client. */
    private static final String UNKNOWN_USER = "An unknown user";

    private final UserBudget budget;
    private final Map<String, Entry> byId = new LinkedHashMap<>();
    private long totalBytes;
    /** The size that the budget would have let this partition reach when it last admitted growth. */
    private long promisedBytes = Long.MAX_VALUE;
    /** The last new entry that was admitted, and its user. Its append can fail, so it may never exist. */
    private @Nullable String admittedId;
    private @Nullable String admittedUser;

    /** The size of an entry and, if known, the user who is charged for it. */
    private static final class Entry {
        /** The size without the reclaimable part. */
        private long sizeBytes;
        private @Nullable String user;
        private ReclaimableState.@Nullable Part reclaimable;
    }

    public EntrySizes(UserBudget budget) {
        this.budget = budget;
    }

    /** Changes the size of an entry; {@code changeBytes} is negative if it shrinks. */
    public void add(String id, long changeBytes) {
        if (changeBytes == 0) {
            return;
        }
        Entry entry = byId.get(id);
        if (entry == null) {
            entry = new Entry();
            entry.user = id.equals(admittedId) ? admittedUser : null;
            byId.put(id, entry);
        }
        resize(entry, changeBytes);
        if (entry.sizeBytes < 0 && entry.reclaimable != null) {
            // The deletion has reached the reclaimable part, which shrinks to what is left of the entry.
            setReclaimable(id, entry.reclaimable.sizeBytes(), entry.reclaimable.idleSinceMs());
        }
        if (entry.sizeBytes == 0 && entry.reclaimable == null) {
            byId.remove(id);
        }
    }

    /** Replaces the reclaimable part of an entry. The size is 0 if there is none, and is limited to the entry's. */
    public void setReclaimable(String id, long sizeBytes, long idleSinceMs) {
        Entry entry = byId.get(id);
        if (entry == null) {
            return;
        }
        removeReclaimable(entry);
        long partBytes = Math.min(sizeBytes, entry.sizeBytes);
        if (partBytes > 0) {
            resize(entry, -partBytes);
            entry.reclaimable = budget.reclaimable().add(id, partBytes, idleSinceMs);
        }
    }

    private void removeReclaimable(Entry entry) {
        if (entry.reclaimable != null) {
            budget.reclaimable().remove(entry.reclaimable);
            resize(entry, entry.reclaimable.sizeBytes());
            entry.reclaimable = null;
        }
    }

    private void resize(Entry entry, long changeBytes) {
        entry.sizeBytes += changeBytes;
        totalBytes += changeBytes;
        budget.add(changeBytes);
        if (entry.user != null) {
            budget.charge(entry.user, changeBytes);
        }
    }

    /**
     * Admits a decision. A decision without growth always passes, and gives a loaded entry its user.
     *
     * @param user the user who has sent the request; null if it is that of the entry
     * @throws RejectedException with POLICY_VIOLATION if the user would hold too much
     */
    public void admit(Growth growth, @Nullable String user) {
        Entry entry = growth.entryId() == null ? null : byId.get(growth.entryId());
        if (growth.bytes() == 0) {
            if (entry != null && user != null && (entry.user == null || entry.user.equals(UNKNOWN_USER))) {
                assign(entry, user);
            }
            return;
        }
        String holder = entry == null ? null : entry.user;
        String payer = user != null ? user : Objects.requireNonNullElse(holder, UNKNOWN_USER);
        long adoptedBytes = entry == null || payer.equals(holder) ? 0 : entry.sizeBytes;
        promisedBytes = budget.admit(payer, growth, adoptedBytes, holder == null, totalBytes, promisedBytes);
        if (entry == null) {
            admittedId = growth.entryId();
            admittedUser = payer;
        } else {
            assign(entry, payer);
        }
    }

    /** The user who is charged for an entry; null if the entry does not exist or its user is unknown. */
    public @Nullable String userOf(String id) {
        Entry entry = byId.get(id);
        return entry == null || UNKNOWN_USER.equals(entry.user) ? null : entry.user;
    }

    /** Charges an entry to the user that a log record names, if any, without checking the budget. */
    public void restoreUser(String id, @Nullable String user) {
        Entry entry = byId.get(id);
        if (entry != null && user != null) {
            assign(entry, user);
        }
    }

    private void assign(Entry entry, String user) {
        if (entry.user != null) {
            budget.charge(entry.user, -entry.sizeBytes);
        }
        entry.user = user;
        budget.charge(user, entry.sizeBytes);
    }

    /** The size of all entries, without their reclaimable parts. */
    public long totalBytes() {
        return totalBytes;
    }

    /** Removes all entries. */
    public void clear() {
        byId.values().forEach(this::removeReclaimable);
        byId.values().forEach(entry -> resize(entry, -entry.sizeBytes));
        byId.clear();
        promisedBytes = Long.MAX_VALUE;
        admittedId = null;
    }
}
