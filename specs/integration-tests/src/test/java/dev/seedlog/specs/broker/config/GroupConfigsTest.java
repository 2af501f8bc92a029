package dev.seedlog.specs.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DescribeConfigsRequest;
import dev.seedlog.wire.message.DescribeConfigsResponse;
import dev.seedlog.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.group.GroupConfig;
import org.apache.kafka.server.metrics.ClientMetricsConfigs;
import org.junit.jupiter.api.Test;

/** Configurations of groups and client metrics are stored and described. */
class GroupConfigsTest extends SingleNodeTest {

    private static final byte CLIENT_METRICS = 16;
    private static final byte GROUP = 32;
    private static final byte OF_CLIENT_METRICS = 7;
    private static final byte OF_GROUP = 8;
    private static final byte DEFAULT = 5;

    @Test
    void keysAndDefaultsMatchKafka() {
        TreeMap<String, String> ours = new TreeMap<>();
        ConfigDefinition.GROUP.keys().forEach(key -> ours.put(key.name(), key.type() + " " + key.defaultText()));
        TreeMap<String, String> kafkas = new TreeMap<>();
        GroupConfig.CONFIG_DEF.configKeys().forEach((name, key) -> kafkas.put(name, key.type + " "
                + ConfigDef.convertToString(key.defaultValue, key.type)));
        assertEquals(kafkas, ours);
        assertEquals(List.of(ClientMetricsConfigs.INTERVAL_MS_CONFIG, ClientMetricsConfigs.MATCH_CONFIG,
                ClientMetricsConfigs.METRICS_CONFIG),
                ConfigDefinition.CLIENT_METRICS.keys().stream().map(ConfigKey::name).toList());
    }

    @Test
    void groupSettingsAreShownAndSurviveARestart() {
        assertEquals("45000", shown(GROUP, "g", "consumer.session.timeout.ms", DEFAULT));
        assertEquals(0, alter(GROUP, "g", "consumer.session.timeout.ms", "50000"));
        node.kill();
        startAgain();
        assertEquals("50000", shown(GROUP, "g", "consumer.session.timeout.ms", OF_GROUP));
        assertEquals("45000", shown(GROUP, "another", "consumer.session.timeout.ms", DEFAULT));
    }

    @Test
    void aGroupsSettingsAreWithinTheBrokers() {
        for (String[] bad : new String[][] {{"consumer.session.timeout.ms", "1"},
            {"consumer.session.timeout.ms", "100000000"}, {"consumer.heartbeat.interval.ms", "soon"},
            {"no.such.key", "1"}, {"share.auto.offset.reset", "by_duration:-PT1H"},
            {"streams.num.standby.replicas", "99"}, {"share.isolation.level", "read_all"}}) {
            assertEquals(ErrorCode.INVALID_CONFIG.code(), alter(GROUP, "g", bad[0], bad[1]), bad[0] + "=" + bad[1]);
        }
        for (String good : List.of("earliest", "by_duration:P1DT2H", "by_duration:PT0.5S")) {
            assertEquals(0, alter(GROUP, "g", "share.auto.offset.reset", good), good);
        }
        assertEquals(ErrorCode.INVALID_REQUEST.code(), alter(GROUP, "", "consumer.session.timeout.ms", "50000"));
    }

    @Test
    void subscriptionsOfMetricsAreCheckedAndShown() {
        assertEquals(0, alter(CLIENT_METRICS, "s", "interval.ms", "1000"));
        assertEquals(0, alter(CLIENT_METRICS, "s", "match", "client_id=app-.*,client_source_port=9.*"));
        assertEquals("1000", shown(CLIENT_METRICS, "s", "interval.ms", OF_CLIENT_METRICS));
        assertEquals("", shown(CLIENT_METRICS, "s", "metrics", DEFAULT));
        assertEquals(ErrorCode.INVALID_REQUEST.code(), alter(CLIENT_METRICS, "s", "interval.ms", "99"));
        assertEquals(ErrorCode.INVALID_REQUEST.code(), alter(CLIENT_METRICS, "s", "other", "1"));
        assertEquals(ErrorCode.INVALID_CONFIG.code(), alter(CLIENT_METRICS, "s", "match", "client_id=["));
        assertEquals(ErrorCode.INVALID_CONFIG.code(), alter(CLIENT_METRICS, "s", "match", "color=blue"));
    }

    @Test
    void subscriptionsOfMetricsAreRejectedAsByKafka() {
        for (String[] setting : new String[][] {{"interval.ms", "100"}, {"interval.ms", "3600001"},
            {"interval.ms", "soon"}, {"interval.ms", ""}, {"interval.ms", "9999999999"}, {"metrics", "*"},
            {"metrics", ""}, {"metrics", "a,,b"}, {"metrics", "a,a"}, {"metrics", " a , b "}, {"match", ""},
            {"match", "client_id=a=b"}, {"match", "client_id="}, {"match", "client_id"}, {"match", " client_id = a "},
            {"match", "client_id=a{1,2}"}, {"match", "client_id=a,client_id=b"}, {"match", "Client_id=a"},
            {"match", "client_instance_id=.*,client_software_name=a,client_software_version=1,client_source_address=1"},
            {"interval", "1"}}) {
            short expected = 0;
            try {
                ClientMetricsConfigs.validate("s", Map.of(setting[0], setting[1]));
            } catch (ConfigException e) {
                expected = ErrorCode.INVALID_CONFIG.code();
            } catch (ApiException e) {
                expected = Errors.forException(e).code();
            }
            assertEquals(expected, alter(CLIENT_METRICS, "s", setting[0], setting[1]), String.join("=", setting));
        }
    }

    @Test
    void rejectsResourcesWithoutAName() {
        assertEquals(ErrorCode.INVALID_REQUEST.code(), describe(GROUP, "").errorCode());
        assertEquals(ErrorCode.INVALID_REQUEST.code(), describe(CLIENT_METRICS, "").errorCode());
    }

    private short alter(byte type, String name, String key, String value) {
        return client.call(Api.INCREMENTAL_ALTER_CONFIGS, 1, IncrementalAlterConfigsRequest.builder().resources(
                List.of(IncrementalAlterConfigsRequest.AlterConfigsResource.builder().resourceType(type)
                        .resourceName(name).configs(List.of(IncrementalAlterConfigsRequest.AlterableConfig.builder()
                                .name(key).value(value).build()))
                        .build()))
                .build(),
                IncrementalAlterConfigsResponse::read).responses().get(0).errorCode();
    }

    private String shown(byte type, String name, String key, byte source) {
        DescribeConfigsResourceResult found = describe(type, name).configs().stream()
                .filter(each -> each.name().equals(key)).findFirst().orElseThrow();
        assertEquals(source, found.configSource(), key);
        assertTrue(!found.readOnly() && !found.isSensitive());
        return found.value();
    }

    private DescribeConfigsResponse.DescribeConfigsResult describe(byte type, String name) {
        return client.call(Api.DESCRIBE_CONFIGS, 4, DescribeConfigsRequest.builder().resources(List.of(
                DescribeConfigsRequest.DescribeConfigsResource.builder().resourceType(type).resourceName(name)
                        .build()))
                .build(), DescribeConfigsResponse::read).results().get(0);
    }
}
