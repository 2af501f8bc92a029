package dev.seedlog.server.admin;

import static dev.seedlog.controller.config.ConfigOperation.DELETE;

import dev.seedlog.controller.config.ConfigOperation;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.server.pipeline.AccessFilter;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.server.service.Checks;
import dev.seedlog.server.service.ItemFilter;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterConfigsRequest;
import dev.seedlog.wire.message.AlterConfigsResponse;
import dev.seedlog.wire.message.DescribeConfigsRequest;
import dev.seedlog.wire.message.DescribeConfigsResponse;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Authorization filters for the config APIs. Topic and group configs require permission on that topic or group; all
 * other configs require permission on the cluster.
 */
public final class ConfigFilters {

    private static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";

    /** DESCRIBE_CONFIGS on each resource. */
    public static final AccessFilter<DescribeConfigsRequest> DESCRIBE = new ItemFilter<>(
            DescribeConfigsRequest::resources, (request, items) -> request.toBuilder().resources(items).build(),
            (access, request, each) -> Checks.config(access, AclOperation.DESCRIBE_CONFIGS, each.resourceType(),
                    each.resourceName()),
            DescribeConfigsResponse::results, (response, items) -> response.toBuilder().results(items).build());

    /** ALTER_CONFIGS on each resource, and WRITE on a group's dead-letter topic. */
    public static final AccessFilter<AlterConfigsRequest> ALTER = new ItemFilter<>(
            AlterConfigsRequest::resources, (request, items) -> request.toBuilder().resources(items).build(),
            (access, request, each) -> alteration(access, each.resourceType(), each.resourceName(),
                    each.configs().stream().filter(config -> config.name().equals(DEAD_LETTER_TOPIC))
                            .map(config -> config.value())),
            AlterConfigsResponse::responses, (response, items) -> response.toBuilder().responses(items).build());

    /** ALTER_CONFIGS on each resource, and WRITE on a group's dead-letter topic. */
    public static final AccessFilter<IncrementalAlterConfigsRequest> ALTER_INCREMENTALLY = new ItemFilter<>(
            IncrementalAlterConfigsRequest::resources,
            (request, items) -> request.toBuilder().resources(items).build(),
            (access, request, each) -> alteration(access, each.resourceType(), each.resourceName(),
                    each.configs().stream().filter(config -> config.name().equals(DEAD_LETTER_TOPIC))
                            .filter(config -> ConfigOperation.ofCode(config.configOperation()) != DELETE)
                            .map(config -> config.value())),
            IncrementalAlterConfigsResponse::responses,
            (response, items) -> response.toBuilder().responses(items).build());

    private ConfigFilters() {
    }

    /** Brokers write dead-letter records under their own identity, so the client's permission is checked here. */
    private static ErrorCode alteration(ClientAccess access, byte type, String name,
            Stream<@Nullable String> deadLetterTopics) {
        ErrorCode error = Checks.config(access, AclOperation.ALTER_CONFIGS, type, name);
        if (error != ErrorCode.NONE || type != ConfigResource.GROUP) {
            return error;
        }
        // Configuration values are trimmed when they are parsed. An empty name disables the dead-letter topic.
        return deadLetterTopics.allMatch(topic -> topic == null || topic.trim().isEmpty()
                || access.allows(AclOperation.WRITE, ResourceType.TOPIC, topic.trim())) ? ErrorCode.NONE
                        : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    }
}
