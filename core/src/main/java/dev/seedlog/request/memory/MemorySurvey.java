package dev.seedlog.request.memory;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * A snapshot of per-account memory usage, from which a {@link MemoryBudget} chooses the connections, fetch sessions or
 * caches to evict.
 */
final class MemorySurvey {

    private static final int MOVING_PART = 32;

    /** Among the accounts of one user, memory that will be free soon counts little. */
    private static final Comparator<Usage> BY_WEIGHT =
            Comparator.comparingLong(each -> each.stalledBytes() + each.bytes() / MOVING_PART);

    private final List<Usage> usages = new ArrayList<>();
    private final Map<String, Long> userBytes = new LinkedHashMap<>();

    /**
     * The memory usage of one account.
     *
     * @param restingBytes the bytes that are not actively being sent or received
     */
    record Usage(MemoryAccount account, String user, long bytes, long restingBytes) {

        /** The bytes that are not being sent or received, or 0 if the account is itself waiting for memory. */
        long stalledBytes() {
            return account.isWaiting() ? 0 : restingBytes;
        }
    }

    /**
     * An eviction candidate, ranked by how much memory its user would still hold after all of that user's larger
     * accounts were evicted.
     */
    private record Ranked(Usage usage, long userBytes) {
    }

    /**
     * Surveys accounts.
     *
     * @param accounts the oldest first
     * @param withoutNodes whether the accounts of other nodes are left out
     */
    MemorySurvey(Collection<MemoryAccount> accounts, boolean withoutNodes) {
        for (MemoryAccount account : accounts) {
            if (!(withoutNodes && account.isOfNode())) {
                // First, because the owner may bring its account up to date.
                long movingBytes = account.movingBytes();
                Usage usage = new Usage(account, account.owner().user(), account.budgetBytes(),
                        Math.min(account.budgetBytes(), account.bytes() - movingBytes));
                usages.add(usage);
                userBytes.merge(usage.user(), usage.bytes(), Long::sum);
            }
        }
    }

    /** The memory of all accounts of an account's user; 0 for a node. */
    long userBytes(MemoryAccount account) {
        return account.isOfNode() ? 0 : userBytes.getOrDefault(account.owner().user(), 0L);
    }

    /** The memory of the user who has the most. */
    long maxUserBytes() {
        return userBytes.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    /** The sum of a kind of memory. */
    long total(ToLongFunction<Usage> kind) {
        return usages.stream().mapToLong(kind).sum();
    }

    /**
     * Chooses accounts that have so many bytes of a kind of memory. Each is the largest account of the user who then
     * has the most, and the newest of equal ones. So many small connections do not protect a user.
     */
    List<MemoryAccount> largest(ToLongFunction<Usage> kind, long wantedBytes) {
        Map<String, Long> sums = new LinkedHashMap<>();
        List<Ranked> ranked = new ArrayList<>();
        usages.sort(BY_WEIGHT);
        for (Usage usage : usages) {
            if (kind.applyAsLong(usage) > 0) {
                ranked.add(new Ranked(usage, sums.merge(usage.user(), kind.applyAsLong(usage), Long::sum)));
            }
        }
        ranked.sort(Comparator.comparingLong(Ranked::userBytes));
        List<MemoryAccount> chosen = new ArrayList<>();
        long missingBytes = wantedBytes;
        for (int i = ranked.size() - 1; i >= 0 && missingBytes > 0; i--) {
            chosen.add(ranked.get(i).usage().account());
            missingBytes -= kind.applyAsLong(ranked.get(i).usage());
        }
        return chosen;
    }
}
