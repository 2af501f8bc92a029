package dev.seedlog.specs.quorum;

import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Appends records to the metadata log, and remembers which were acknowledged. Each write sets a new key in the
 * configuration of all brokers, with a request to a controller on a connection of its own.
 */
final class ConfigWrites {

    private static final int VERSION = 1;

    private final SimulatedCluster cluster;
    private final Map<String, WireClient> pending = new TreeMap<>();
    private final SortedSet<String> acknowledged = new TreeSet<>();

    ConfigWrites(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Sends a write without waiting for its response. */
    void send(SimulatedNode controller, String key) {
        var config = IncrementalAlterConfigsRequest.AlterableConfig.builder().name(key).value(valueOf(key)).build();
        var resource = IncrementalAlterConfigsRequest.AlterConfigsResource.builder().resourceType(ConfigResource.BROKER)
                .resourceName("").configs(List.of(config)).build();
        WireClient client = cluster.connect(controller.controllerAddress());
        client.send(Api.INCREMENTAL_ALTER_CONFIGS, VERSION,
                IncrementalAlterConfigsRequest.builder().resources(List.of(resource)).build());
        pending.put(key, client);
    }

    /** Sends a write to the active controller, and retries until it is acknowledged. */
    void write(String key) {
        cluster.awaitUntil(key + " is acknowledged", () -> {
            send(cluster.activeController(), key);
            receive(key);
            return acknowledged.contains(key);
        });
    }

    /** The keys whose writes have been acknowledged so far. */
    Set<String> acknowledged() {
        for (String key : List.copyOf(pending.keySet())) {
            if (pending.get(key).hasResponse()) {
                receive(key);
            }
        }
        return Collections.unmodifiableSet(acknowledged);
    }

    private void receive(String key) {
        try (WireClient client = pending.remove(key)) {
            var response =
                    client.receive(Api.INCREMENTAL_ALTER_CONFIGS, VERSION, IncrementalAlterConfigsResponse::read);
            if (response.responses().get(0).errorCode() == 0) {
                acknowledged.add(key);
            }
        }
    }

    /** The acknowledged keys that a node's metadata is missing. */
    List<String> missingOn(SimulatedNode node) {
        return acknowledged().stream().filter(key -> !isApplied(node, key)).toList();
    }

    /** Waits until every running node has applied all acknowledged writes. */
    void awaitAppliedByAll() {
        for (SimulatedNode node : cluster.nodes()) {
            if (node.isRunning()) {
                cluster.awaitUntil(node + " has all acknowledged writes", () -> missingOn(node).isEmpty(),
                        () -> "it lacks " + missingOn(node));
            }
        }
    }

    /** Whether a node's metadata has a write. */
    static boolean isApplied(SimulatedNode node, String key) {
        return valueOf(key).equals(node.metadata().configs().value(ConfigResource.ALL_BROKERS, key));
    }

    private static String valueOf(String key) {
        return "value of " + key;
    }
}
