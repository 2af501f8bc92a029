package dev.seedlog.client.admin;

import dev.seedlog.base.config.TopicConfigKeys;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigSource;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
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
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Admin calls that describe and alter configurations. */
public final class ConfigCalls {

    private static final byte SET = 0;
    private static final byte DELETE = 1;

    private ConfigCalls() {
    }

    /**
     * One config entry of a resource.
     *
     * @param value null if the config is unset or sensitive
     * @param source where the value comes from; null if this client does not know the broker's code
     * @param isReadOnly whether it cannot be changed while the broker runs
     */
    public record Described(String name, @Nullable String value, @Nullable ConfigSource source, boolean isSensitive,
            boolean isReadOnly) {
    }

    /** Changes configurations of a topic, all or none. A null value restores the default. */
    public static AdminCall<Void> alterTopic(String topic, Map<String, @Nullable String> changes) {
        return alter(ConfigResource.topic(topic), changes, SimpleCall.ANY);
    }

    /**
     * Changes dynamic configurations of a broker, all or none. A null value restores the value from its properties
     * file. Any broker receives the request, so SASL settings need {@link #alter} with the broker as the target.
     */
    public static AdminCall<Void> alterBroker(int brokerId, Map<String, @Nullable String> changes) {
        return alter(ConfigResource.broker(brokerId), changes, SimpleCall.ANY);
    }

    /**
     * Changes configurations, all or none. A null value removes one.
     *
     * @param target Apache Kafka accepts changes of one broker only from that broker
     */
    public static AdminCall<Void> alter(ConfigResource altered, Map<String, @Nullable String> changes,
            AdminCall.Target target) {
        List<AlterableConfig> configs = new ArrayList<>();
        changes.forEach((key, value) -> configs.add(AlterableConfig.builder().name(key)
                .configOperation(value == null ? DELETE : SET).value(value).build()));
        AlterConfigsResource resource = AlterConfigsResource.builder().resourceType(altered.type())
                .resourceName(altered.name()).configs(configs).build();
        return new SimpleCall<>(Api.INCREMENTAL_ALTER_CONFIGS, target,
                version -> IncrementalAlterConfigsRequest.builder().resources(List.of(resource)).build(),
                (body, version) -> {
                    for (AlterConfigsResourceResponse result : IncrementalAlterConfigsResponse.read(body, version)
                            .responses()) {
                        return AdminCall.Response.failed(result.errorCode(), result.errorMessage());
                    }
                    throw nothing("IncrementalAlterConfigs", altered.name());
                });
    }

    /** The values of a topic's configurations, without their sources; all of them if {@code names} is empty. */
    public static AdminCall<SortedMap<String, String>> describeTopic(String topic, List<String> names) {
        return describe(ConfigResource.topic(topic), names.isEmpty() ? null : names, SimpleCall.ANY).map(configs -> {
            SortedMap<String, String> values = new TreeMap<>();
            configs.forEach(config -> values.put(config.name(), config.value()));
            return values;
        });
    }

    /** The {@code min.insync.replicas} of topics, by name. A topic that does not exist is left out. */
    public static AdminCall<Map<String, Integer>> minInSyncReplicas(List<String> topics) {
        List<String> keys = List.of(TopicConfigKeys.MIN_INSYNC_REPLICAS.name());
        List<DescribeConfigsResource> resources = topics.stream().map(topic -> DescribeConfigsResource.builder()
                .resourceType(ConfigResource.topic(topic).type()).resourceName(topic).configurationKeys(keys).build())
                .toList();
        return new SimpleCall<>(Api.DESCRIBE_CONFIGS, SimpleCall.ANY,
                version -> DescribeConfigsRequest.builder().resources(resources).build(),
                (body, version) -> minInSyncReplicasIn(DescribeConfigsResponse.read(body, version)));
    }

    private static AdminCall.Response<Map<String, Integer>> minInSyncReplicasIn(DescribeConfigsResponse response) {
        Map<String, Integer> values = new TreeMap<>();
        for (DescribeConfigsResult result : response.results()) {
            ErrorCode error = ErrorCode.forCode(result.errorCode());
            if (error != ErrorCode.NONE && error != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
                return new AdminCall.Response<>(error, error != ErrorCode.TOPIC_AUTHORIZATION_FAILED
                        ? result.errorMessage()
                        : "the user is not authorized to describe the configuration of topic '" + result.resourceName()
                                + "'",
                        null);
            }
            for (DescribeConfigsResourceResult config : result.configs()) {
                try {
                    values.put(result.resourceName(), Integer.valueOf(String.valueOf(config.value()).trim()));
                } catch (NumberFormatException e) {
                    throw nothing("DescribeConfigs", config.name() + " of " + result.resourceName());
                }
            }
        }
        return AdminCall.Response.of(values);
    }

    /**
     * All configurations of a resource with their sources, sorted by name. The default of all brokers has only those
     * that were set.
     *
     * @param target a broker describes only itself
     */
    public static AdminCall<List<Described>> describe(ConfigResource resource, AdminCall.Target target) {
        return describe(resource, null, target);
    }

    /** Like {@link #describe(ConfigResource, AdminCall.Target)}, for only these names unless they are null. */
    public static SimpleCall<List<Described>> describe(ConfigResource described, @Nullable List<String> names,
            AdminCall.Target target) {
        DescribeConfigsResource resource = DescribeConfigsResource.builder().resourceType(described.type())
                .resourceName(described.name()).configurationKeys(names).build();
        return new SimpleCall<>(Api.DESCRIBE_CONFIGS, target, version -> DescribeConfigsRequest.builder()
                .resources(List.of(resource)).build(), (body, version) -> {
                    for (DescribeConfigsResult result : DescribeConfigsResponse.read(body, version).results()) {
                        return result.errorCode() != 0
                                ? AdminCall.Response.failed(result.errorCode(), result.errorMessage())
                                : AdminCall.Response.of(result.configs().stream().map(ConfigCalls::described)
                                        .sorted(Comparator.comparing(Described::name)).toList());
                    }
                    throw nothing("DescribeConfigs", described.name());
                });
    }

    private static Described described(DescribeConfigsResourceResult config) {
        return new Described(config.name(), config.value(), ConfigSource.forId(config.configSource()),
                config.isSensitive(), config.readOnly());
    }

    private static WireFormatException nothing(String api, String about) {
        return new WireFormatException(api + "Response", 0, "no result for " + about);
    }
}
