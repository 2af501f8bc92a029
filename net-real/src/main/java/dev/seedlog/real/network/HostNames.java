package dev.seedlog.real.network;

import dev.seedlog.real.base.HelperThreads;
import dev.seedlog.real.base.Inbox;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Resolves host names, on another thread if DNS is needed. */
final class HostNames {

    private static final Logger LOG = LoggerFactory.getLogger(HostNames.class);
    private static final String LOCALHOST = "localhost";
    private static final int IPV4_BYTES = 4;
    private static final int HIGHEST_BYTE = 255;
    private static final InetAddress[] NONE = {};
    private static final int MAX_THREADS = 16;

    private final ThreadPoolExecutor threads;
    /** The lookups in progress. Shards share them, so that a name that hangs occupies only one thread. */
    private final Map<String, CompletableFuture<InetAddress[]>> pending = new ConcurrentHashMap<>();

    HostNames(String nodeName) {
        threads = HelperThreads.pool(nodeName + "-names", MAX_THREADS);
    }

    /** This host's fully qualified name, or localhost if DNS cannot resolve it. */
    static String ofThisMachine() {
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException e) {
            LOG.warn("Failed to resolve the local host name, so other hosts cannot reach this node: {}",
                    e.getMessage());
            return LOCALHOST;
        }
    }

    /** The addresses of a literal address or of localhost; null if DNS is needed; empty if malformed. */
    static InetAddress @Nullable [] withoutLookup(String host) {
        try {
            if (host.indexOf(':') >= 0) {
                return new InetAddress[] {InetAddress.getByName("[" + host + "]")};
            }
            byte[] ipv4 = host.equals(LOCALHOST) ? new byte[] {127, 0, 0, 1} : ipv4Of(host);
            return ipv4 == null ? null : new InetAddress[] {InetAddress.getByAddress(host, ipv4)};
        } catch (UnknownHostException e) {
            return NONE;
        }
    }

    /** Resolves a name with DNS, which may block. */
    static InetAddress[] lookUp(String host) throws UnknownHostException {
        InetAddress[] known = withoutLookup(host);
        return known != null && known.length > 0 ? known : InetAddress.getAllByName(host);
    }

    /** Resolves a name on another thread. The result arrives in the shard's network phase; empty if there is none. */
    void lookUp(String host, Inbox inbox, Consumer<InetAddress[]> found) {
        CompletableFuture<InetAddress[]> lookup = pending.computeIfAbsent(host,
                name -> CompletableFuture.supplyAsync(() -> lookUpOrNone(name), threads));
        lookup.thenAccept(addresses -> {
            pending.remove(host, lookup);
            inbox.post(() -> found.accept(addresses));
        });
    }

    private static InetAddress[] lookUpOrNone(String host) {
        try {
            return InetAddress.getAllByName(host);
        } catch (UnknownHostException | IllegalArgumentException e) {
            return NONE;
        }
    }

    void stop() {
        // Does not wait for DNS, since the result is no longer needed.
        threads.shutdown();
    }

    /** The bytes of a dotted IPv4 address. */
    private static byte @Nullable [] ipv4Of(String host) {
        String[] numbers = host.split("\\.", -1);
        if (numbers.length != IPV4_BYTES) {
            return null;
        }
        byte[] address = new byte[IPV4_BYTES];
        for (int i = 0; i < IPV4_BYTES; i++) {
            int value = decimalOf(numbers[i]);
            if (value < 0) {
                return null;
            }
            address[i] = (byte) value;
        }
        return address;
    }

    private static int decimalOf(String digits) {
        if (digits.isEmpty() || digits.length() > 3 || !digits.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return -1;
        }
        int value = Integer.parseInt(digits);
        return value <= HIGHEST_BYTE ? value : -1;
    }
}
