package dev.seedlog.simworld;

import dev.seedlog.simworld.engine.Hits;
import dev.seedlog.simworld.engine.SimContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates host addresses and DNS. Initially, a host's address is the same as its host name.
 * Packets to a former address are dropped, unless another host has taken that address.
 *
 * <p>Address changes and DNS failures affect only programs that resolve names themselves, as nodes do. A program that
 * connects by name always reaches the host's current address.
 */
final class SimDns {
    private final SimContext context;
    /** The current address of each host whose address has changed. */
    private final Map<String, String> addresses = new TreeMap<>();
    private final Map<String, List<String>> records = new TreeMap<>();
    /** The outages, by the name of the host whose lookups they affect. */
    private final Map<String, Outage> outages = new TreeMap<>();
    private int lastAddress;
    private @Nullable SimHost blackHole;

    /** Until {@code endNanos}, each lookup takes {@code delayNanos} and may then fail. */
    record Outage(long endNanos, long delayNanos, boolean fails) {
    }

    SimDns(SimContext context) {
        this.context = context;
    }

    /** The outage that affects a lookup by this shard now; null if DNS works. */
    @Nullable Outage encounterOutage(NetworkIo io) {
        Outage outage = outages.get(io.process().machine().host());
        if (outage == null || context.nowNanos() >= outage.endNanos) {
            return null;
        }
        context.hits().hit(Hits.Kind.DNS_OUTAGE);
        return outage;
    }

    void lookUp(NetworkIo io, String name, Consumer<List<String>> found) {
        Outage outage = encounterOutage(io);
        List<String> result = recordsOf(name);
        if (outage == null) {
            found.accept(result);
            return;
        }
        context.in(outage.delayNanos, () -> {
            if (io.process().alive()) {
                io.addInput(() -> found.accept(outage.fails ? List.of() : result));
            }
        });
    }

    /** The host that receives the packets for an address. */
    SimHost route(Collection<SimHost> hosts, String address) {
        for (SimHost host : hosts) {
            if (address.equals(addressOf(host.host()))) {
                return host;
            }
        }
        if (blackHole == null) {
            blackHole = new SimHost(context, "black-hole", -1, booted -> {});
            blackHole.powerCut();
        }
        return blackHole;
    }

    void disrupt(String host, long delayNanos, boolean fails, long nanos) {
        outages.put(host, new Outage(context.nowNanos() + nanos, delayNanos, fails));
    }

    void changeAddress(String host, long lagNanos) {
        addresses.put(host, newAddress());
        context.in(lagNanos, () -> publish(host));
    }

    void swapAddresses(String host, String other, long lagNanos) {
        String former = addressOf(host);
        addresses.put(host, addressOf(other));
        addresses.put(other, former);
        context.in(lagNanos, () -> List.of(host, other).forEach(this::publish));
    }

    void addDeadAddress(String host) {
        records.put(host, Stream.concat(Stream.of(newAddress()), recordsOf(host).stream()).toList());
    }

    void heal() {
        outages.clear();
        records.clear();
        addresses.keySet().forEach(this::publish);
    }

    private void publish(String host) {
        records.put(host, List.of(addressOf(host)));
    }

    private String addressOf(String host) {
        return addresses.getOrDefault(host, host);
    }

    private List<String> recordsOf(String name) {
        return records.getOrDefault(name, List.of(name));
    }

    private String newAddress() {
        return "address-" + ++lastAddress;
    }
}
