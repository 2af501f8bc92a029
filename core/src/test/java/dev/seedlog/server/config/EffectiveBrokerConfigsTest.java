package dev.seedlog.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.pcollections.TreePMap;

class EffectiveBrokerConfigsTest {

    @ParameterizedTest
    @CsvSource({"listener.name.EXTERNAL.max.connections, 100", "log.cleaner.backoff.ms, soon", "max.connections, -1"})
    void anInvalidDynamicSettingLeavesTheOthersInEffect(String name, String value) {
        NodeConfig node = NodeConfig.of(Config.of(StandaloneDefaults.entries()));
        TreePMap<String, String> ofAll = TreePMap.<String, String>empty().plus("max.connections", "7");
        TreePMap<String, String> ofThis = TreePMap.<String, String>empty().plus("message.max.bytes", "8")
                .plus(name, value);
        Config config = new EffectiveBrokerConfigs(node).of(new ConfigsImage(
                TreePMap.<ConfigResource, TreePMap<String, String>>empty().plus(ConfigResource.ALL_BROKERS, ofAll)
                        .plus(ConfigResource.broker(node.nodeId()), ofThis)));
        assertEquals(7, config.getInt(BrokerConfigKeys.MAX_CONNECTIONS));
        assertEquals(8, config.getInt(BrokerConfigKeys.MESSAGE_MAX_BYTES));
    }
}
