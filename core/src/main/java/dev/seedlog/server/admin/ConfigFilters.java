package dev.seedlog.server.admin;

import dev.seedlog.metadata.AclOperation;
import dev.seedlog.server.pipeline.AccessFilter;
import dev.seedlog.server.service.Checks;
import dev.seedlog.server.service.ItemFilter;
import dev.seedlog.wire.message.AlterConfigsRequest;
import dev.seedlog.wire.message.AlterConfigsResponse;
import dev.seedlog.wire.message.DescribeConfigsRequest;
import dev.seedlog.wire.message.DescribeConfigsResponse;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;

/**
 * Authorization filters for the config APIs. Topic and group configs require permission on that topic or group; all
 * other configs require permission on the cluster.
 */
public final class ConfigFilters {

    /** DESCRIBE_CONFIGS on each resource. */
    public static final AccessFilter<DescribeConfigsRequest> DESCRIBE = new ItemFilter<>(
            DescribeConfigsRequest::resources, (request, items) -> request.toBuilder().resources(items).build(),
            (access, request, each) -> Checks.config(access, AclOperation.DESCRIBE_CONFIGS, each.resourceType(),
                    each.resourceName()),
            DescribeConfigsResponse::results, (response, items) -> response.toBuilder().results(items).build());

    /** ALTER_CONFIGS on each resource. */
    public static final AccessFilter<AlterConfigsRequest> ALTER = new ItemFilter<>(
            AlterConfigsRequest::resources, (request, items) -> request.toBuilder().resources(items).build(),
            (access, request, each) -> Checks.config(access, AclOperation.ALTER_CONFIGS, each.resourceType(),
                    each.resourceName()),
            AlterConfigsResponse::responses, (response, items) -> response.toBuilder().responses(items).build());

    /** ALTER_CONFIGS on each resource. */
    public static final AccessFilter<IncrementalAlterConfigsRequest> ALTER_INCREMENTALLY = new ItemFilter<>(
            IncrementalAlterConfigsRequest::resources,
            (request, items) -> request.toBuilder().resources(items).build(),
            (access, request, each) -> Checks.config(access, AclOperation.ALTER_CONFIGS, each.resourceType(),
                    each.resourceName()),
            IncrementalAlterConfigsResponse::responses,
            (response, items) -> response.toBuilder().responses(items).build());

    private ConfigFilters() {
    }
}
