package dev.seedlog.client;

import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.message.DescribeConfigsRequest;
import dev.seedlog.wire.message.DescribeConfigsRequest.DescribeConfigsResource;
import dev.seedlog.wire.message.DescribeConfigsResponse;
import dev.seedlog.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import dev.seedlog.wire.message.DescribeConfigsResponse.DescribeConfigsResult;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Admin calls that describe and alter configurations. */
public final class ConfigCalls {

    private static final byte TOPIC = 2;
    private static final byte BROKER = 4;
    private static final byte SET = 0;
    private static final byte DELETE = 1;

    private ConfigCalls() {
    }

    /** Changes configurations of a topic, all or none. A null value restores the default. */
    public static AdminCall<Void> alterTopic(String topic, Map<String, @Nullable String> changes) {
        return alter(TOPIC, topic, changes);
    }

    /**
     * Changes dynamic configurations of a broker, all or none. A null value restores the value from its properties
     * file.
     */
    public static AdminCall<Void> alterBroker(int brokerId, Map<String, @Nullable String> changes) {
        return alter(BROKER, String.valueOf(brokerId), changes);
    }

    private static AdminCall<Void> alter(byte type, String name, Map<String, @Nullable String> changes) {
        List<AlterableConfig> configs = new ArrayList<>();
        changes.forEach((key, value) -> configs.add(AlterableConfig.builder().name(key)
                .configOperation(value == null ? DELETE : SET).value(value).build()));
        AlterConfigsResource resource = AlterConfigsResource.builder().resourceType(type).resourceName(name)
                .configs(configs).build();
        return new SimpleCall<>(Api.INCREMENTAL_ALTER_CONFIGS, SimpleCall.ANY,
                version -> IncrementalAlterConfigsRequest.builder().resources(List.of(resource)).build(),
                (body, version) -> {
                    for (AlterConfigsResourceResponse result : IncrementalAlterConfigsResponse.read(body, version)
                            .responses()) {
                        return AdminCall.Response.failed(result.errorCode(), result.errorMessage());
                    }
                    throw nothing("IncrementalAlterConfigs", name);
                });
    }

    /** The values of a topic's configurations, without their sources; all of them if {@code names} is empty. */
    public static AdminCall<SortedMap<String, String>> describeTopic(String topic, List<String> names) {
        DescribeConfigsResource resource = DescribeConfigsResource.builder().resourceType(TOPIC).resourceName(topic)
                .configurationKeys(names.isEmpty() ? null : names).build();
        return new SimpleCall<>(Api.DESCRIBE_CONFIGS, SimpleCall.ANY, version -> DescribeConfigsRequest.builder()
                .resources(List.of(resource)).build(), (body, version) -> {
                    for (DescribeConfigsResult result : DescribeConfigsResponse.read(body, version).results()) {
                        if (result.errorCode() != 0) {
                            return AdminCall.Response.failed(result.errorCode(), result.errorMessage());
                        }
                        SortedMap<String, String> values = new TreeMap<>();
                        for (DescribeConfigsResourceResult config : result.configs()) {
                            values.put(config.name(), config.value());
                        }
                        return AdminCall.Response.of(values);
                    }
                    throw nothing("DescribeConfigs", topic);
                });
    }

    private static WireFormatException nothing(String api, String about) {
        return new WireFormatException(api + "Response", 0, "no result for " + about);
    }
}
