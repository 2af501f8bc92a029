package dev.seedlog.wire.connect;

import dev.seedlog.env.ShardEnv;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The last known addresses of one host name. At most one DNS lookup is in progress, however long it takes. */
final class HostAddresses {
    private final ShardEnv env;
    private final String host;
    private final Set<Runnable> waiters = new LinkedHashSet<>();
    private List<String> addresses = List.of();
    /** The address at which the next connection starts, if the host still has that address. */
    private String preferred = "";
    private boolean isLookingUp;
    private long lookupStartNanos;
    private boolean hasLookupFailed;

    HostAddresses(ShardEnv env, String host) {
        this.env = env;
        this.host = host;
    }

    /** Resolves the name again, and then runs {@code waiter}, possibly before this method returns. */
    void refresh(Runnable waiter) {
        waiters.add(waiter);
        if (!isLookingUp) {
            isLookingUp = true;
            lookupStartNanos = env.clock().nanoTime();
            env.network().findAddresses(host, this::onResolved);
        }
    }

    void cancel(Runnable waiter) {
        waiters.remove(waiter);
    }

    private void onResolved(List<String> found) {
        isLookingUp = false;
        hasLookupFailed = found.isEmpty();
        if (!hasLookupFailed) {
            addresses = found;
        }
        List<Runnable> ready = List.copyOf(waiters);
        waiters.clear();
        ready.forEach(Runnable::run);
    }

    boolean isLookingUp() {
        return isLookingUp;
    }

    /** How long the current lookup has taken so far; 0 if there is none. */
    long lookupNanos() {
        return isLookingUp ? env.clock().nanoTime() - lookupStartNanos : 0;
    }

    boolean hasLookupFailed() {
        return hasLookupFailed;
    }

    /** The addresses in the order in which to try them. */
    List<String> inOrder() {
        List<String> rotated = new ArrayList<>(addresses);
        Collections.rotate(rotated, -Math.max(0, addresses.indexOf(preferred)));
        return rotated;
    }

    /** Makes the next connection try this address last. */
    void avoid(String address) {
        int index = addresses.indexOf(address);
        if (index >= 0) {
            preferred = addresses.get((index + 1) % addresses.size());
        }
    }

    void prefer(String address) {
        preferred = address;
    }
}
