package dev.seedlog.node;

import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.node.startup.NodeLimits;
import dev.seedlog.node.startup.NodeListeners;
import dev.seedlog.server.admission.ConnectionAdmission;
import dev.seedlog.server.admission.ConnectionCounts;
import dev.seedlog.server.admission.ConnectionLimits;
import dev.seedlog.server.admission.ConnectionRateLimits;
import dev.seedlog.server.admission.ConnectionRates;
import dev.seedlog.server.config.EffectiveBrokerConfigs;
import dev.seedlog.server.quota.QuotaWindows;

/**
 * Limits the connections of a node's controller listeners, separately from those of its broker listeners.
 *
 * <p>Connection rates follow the dynamic configuration and the IP quotas. Limits on the number of connections are
 * static: a Seedlog broker opens more connections to a controller than a Kafka broker does, so a dynamic limit that
 * suits Kafka could block the broker's heartbeats, and the request that would correct the limit.
 */
final class ControllerConnectionLimits {

    private final NodeConfig node;
    private final EffectiveBrokerConfigs configs;
    private final ConnectionLimits staticLimits;
    private final ConnectionCounts counts;
    private final ConnectionRates rates;
    /** The metadata from which the current rates were computed. */
    private MetadataImage applied = MetadataImage.EMPTY;

    ControllerConnectionLimits(ShardEnv env, NodeConfig node) {
        this.node = node;
        this.configs = new EffectiveBrokerConfigs(node);
        this.staticLimits = NodeListeners.limits(node, node.config());
        this.counts = new ConnectionCounts(env.network(), staticLimits,
                NodeLimits.of(env, node).connections(ProcessRole.CONTROLLER));
        this.rates = new ConnectionRates(env, QuotaWindows.ofClients(node.config()), counts,
                ConnectionRates.CONTROLLER_DELAY_NANOS);
        updateRates();
    }

    ConnectionLimits staticLimits() {
        return staticLimits;
    }

    ConnectionAdmission admission() {
        return rates;
    }

    void onMetadata(MetadataImage image) {
        boolean hasChanged =
                image.configs() != applied.configs() || image.security().quotas() != applied.security().quotas();
        applied = image;
        if (hasChanged) {
            updateRates();
        }
    }

    private void updateRates() {
        rates.limits(staticLimits,
                ConnectionRateLimits.of(node, configs.of(applied.configs()), applied.security().quotas()));
    }

    void report(MetricReport report) {
        counts.report(report, "controller-connections");
    }
}
