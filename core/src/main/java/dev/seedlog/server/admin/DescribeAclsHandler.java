package dev.seedlog.server.admin;

import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.security.AclFilter;
import dev.seedlog.metadata.security.AclResource;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.DescribeAclsRequest;
import dev.seedlog.wire.message.DescribeAclsResponse;
import dev.seedlog.wire.message.DescribeAclsResponse.AclDescription;
import dev.seedlog.wire.message.DescribeAclsResponse.DescribeAclsResource;
import java.util.ArrayList;
import java.util.List;

/** Handles DescribeAcls, versions 1 to 3: returns the ACLs that match a filter, grouped by resource. */
final class DescribeAclsHandler {

    private final MetadataView metadata;

    DescribeAclsHandler(MetadataView metadata) {
        this.metadata = metadata;
    }

    void handle(RequestContext context, DescribeAclsRequest request) {
        AclFilter filter = new AclFilter(request.resourceTypeFilter(), request.resourceNameFilter(),
                request.patternTypeFilter(), request.principalFilter(), request.hostFilter(), request.operation(),
                request.permissionType());
        if (filter.problem() != null) {
            context.respond(DescribeAclsResponse.builder().errorCode(ErrorCode.INVALID_REQUEST.code())
                    .errorMessage(filter.problem()).build());
            return;
        }
        List<DescribeAclsResource> resources = new ArrayList<>();
        metadata.image().security().acls().all().byResource().forEach((resource, acls) -> {
            List<AclDescription> selected = acls.values().stream().filter(filter::matches)
                    .map(acl -> AclDescription.builder().principal(acl.principal()).host(acl.host())
                            .operation(acl.operation())
                            .permissionType(acl.permissionType()).build())
                    .toList();
            if (!selected.isEmpty()) {
                resources.add(described(resource, selected));
            }
        });
        context.respond(DescribeAclsResponse.builder().resources(resources).build());
    }

    private static DescribeAclsResource described(AclResource resource, List<AclDescription> acls) {
        return DescribeAclsResource.builder().resourceType(resource.type()).resourceName(resource.name())
                .patternType(resource.pattern()).acls(acls).build();
    }

    /** The response if the request fails. */
    static WireMessage failed(DescribeAclsRequest request, short version, ErrorCode error) {
        return DescribeAclsResponse.builder().errorCode(error.code()).errorMessage(error.message()).build();
    }
}
