package dev.seedlog.server.telemetry;

import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.server.config.ClientMatcher;
import dev.seedlog.server.config.ClientMetricsConfig;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The subscriptions that administrators have configured ({@code kafka-client-metrics}). A client is asked to push the
 * metrics of all matching subscriptions, at the shortest of their intervals.
 */
final class MetricsSubscriptions {

    private static final Logger LOG = LoggerFactory.getLogger(MetricsSubscriptions.class);
    private static final String ALL_METRICS = "*";

    private final MetadataView metadata;
    private @Nullable ConfigsImage newest;
    private Map<String, TreePMap<String, String>> settings = new TreeMap<>();
    private List<ClientMetricsConfig> subscriptions = List.of();
    private int version;

    MetricsSubscriptions(MetadataView metadata) {
        this.metadata = metadata;
    }

    /** A number that grows with each change of a subscription. */
    int version() {
        ConfigsImage configs = metadata.image().configs();
        if (configs != newest) {
            newest = configs;
            Map<String, TreePMap<String, String>> found = new TreeMap<>();
            configs.byResource().tailMap(new ConfigResource(ConfigResource.CLIENT_METRICS, ""))
                    .forEach((resource, values) -> {
                        if (resource.type() == ConfigResource.CLIENT_METRICS) {
                            found.put(resource.name(), values);
                        }
                    });
            if (!found.equals(settings)) {
                settings = found;
                subscriptions = parse(found);
                version++;
            }
        }
        return version;
    }

    private static List<ClientMetricsConfig> parse(Map<String, TreePMap<String, String>> settings) {
        List<ClientMetricsConfig> parsed = new ArrayList<>();
        settings.forEach((name, values) -> {
            try {
                parsed.add(ClientMetricsConfig.parse(values));
            } catch (RejectedException e) {
                // The controller may have another version.
                LOG.error("Client metrics subscription {} is invalid and ignored: {}", name, e.getMessage());
            }
        });
        return parsed;
    }

    /** The subscription of a client with these attributes. */
    ClientSubscription of(Map<String, String> client) {
        TreeSet<String> metrics = new TreeSet<>();
        int intervalMs = ClientMetricsConfig.DEFAULT_INTERVAL_MS;
        for (ClientMetricsConfig each : subscriptions) {
            if (each.clients().matches(client)) {
                metrics.addAll(each.metrics());
                intervalMs = Math.min(intervalMs, each.intervalMs());
            }
        }
        List<String> asked = metrics.contains(ALL_METRICS) ? List.of(ALL_METRICS) : List.copyOf(metrics);
        CRC32C checksum = new CRC32C();
        checksum.update((client.get(ClientMatcher.CLIENT_INSTANCE_ID) + asked + intervalMs)
                .getBytes(StandardCharsets.UTF_8));
        return new ClientSubscription((int) checksum.getValue(), asked, intervalMs);
    }
}
