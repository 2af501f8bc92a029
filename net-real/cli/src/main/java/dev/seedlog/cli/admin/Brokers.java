package dev.seedlog.cli.admin;

import dev.seedlog.base.HostPort;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.client.admin.MetadataCalls;
import dev.seedlog.wire.message.MetadataResponse;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Looks up broker addresses, for requests that must be sent to a specific broker. */
final class Brokers {

    private Brokers() {
    }

    /** The addresses of the brokers that are not fenced, by id. */
    static SortedMap<Integer, HostPort> addresses(ClientSession session) {
        return addresses(session.call("list the brokers", MetadataCalls.describe(List.of())));
    }

    /** The addresses in a response, by broker id. */
    static SortedMap<Integer, HostPort> addresses(MetadataResponse metadata) {
        SortedMap<Integer, HostPort> addresses = new TreeMap<>();
        metadata.brokers()
                .forEach(broker -> addresses.put(broker.nodeId(), new HostPort(broker.host(), broker.port())));
        return addresses;
    }
}
