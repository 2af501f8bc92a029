package dev.seedlog.sim.workload.acl;

import dev.seedlog.client.AdminCall;
import dev.seedlog.client.SimpleCall;
import dev.seedlog.metadata.AclOperation;
import dev.seedlog.metadata.ResourceType;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.CreateAclsRequest;
import dev.seedlog.wire.message.CreateAclsRequest.AclCreation;
import dev.seedlog.wire.message.CreateAclsResponse;
import dev.seedlog.wire.message.DeleteAclsRequest;
import dev.seedlog.wire.message.DeleteAclsResponse;
import dev.seedlog.wire.message.DescribeAclsRequest;
import dev.seedlog.wire.message.DescribeAclsResponse;
import java.util.List;

/** Creates ACLs and the requests that change them. The guest's topic and group have the same name. */
public final class AclCalls {

    private static final byte LITERAL = 3;
    private static final byte PREFIXED = 4;
    private static final byte ALLOW = 3;
    private static final byte ANY = 1;

    private AclCalls() {
    }

    /** Lets the guest read ACLs. */
    public static AclCreation mayReadAcls() {
        return allow(GuestUser.NAME, AclOperation.DESCRIBE, ResourceType.CLUSTER, "kafka-cluster");
    }

    /** Lets the guest perform an operation on its topic or group. */
    public static AclCreation guest(AclOperation operation, ResourceType type) {
        return allow(GuestUser.NAME, operation, type, GuestUser.NAME);
    }

    /** Shows that there was another grant, because it is never deleted. */
    public static AclCreation mark(int number) {
        return allow("grant-" + number, AclOperation.DESCRIBE, ResourceType.TOPIC, GuestUser.NAME);
    }

    /** Lets a user perform an operation on all resources whose names begin with a prefix. */
    public static AclCreation allowPrefix(String user, AclOperation operation, ResourceType type, String prefix) {
        return allow(user, operation, type, prefix).toBuilder().resourcePatternType(PREFIXED).build();
    }

    /** Lets a user perform an operation on a resource. */
    public static AclCreation allow(String user, AclOperation operation, ResourceType type, String name) {
        return AclCreation.builder().resourceType(type.code()).resourceName(name)
                .resourcePatternType(LITERAL).principal("User:" + user).host("*").operation((byte) operation.code())
                .permissionType(ALLOW).build();
    }

    /** Requests the ACLs of the topic and the group. */
    public static AdminCall<List<DescribeAclsResponse.DescribeAclsResource>> describe() {
        DescribeAclsRequest request = DescribeAclsRequest.builder().resourceTypeFilter(ANY)
                .resourceNameFilter(GuestUser.NAME).patternTypeFilter(LITERAL).principalFilter(null).hostFilter(null)
                .operation(ANY).permissionType(ANY).build();
        return new SimpleCall<>(Api.DESCRIBE_ACLS, SimpleCall.ANY, version -> request,
                (body, version) -> AdminCall.Response.of(DescribeAclsResponse.read(body, version).resources()));
    }

    /** Creates ACLs at once. */
    public static AdminCall<Void> create(List<AclCreation> acls) {
        return new SimpleCall<>(Api.CREATE_ACLS, SimpleCall.ANY,
                version -> CreateAclsRequest.builder().creations(acls).build(), (body, version) -> AdminCall.Response
                        .failed(CreateAclsResponse.read(body, version).results().get(0).errorCode(), null));
    }

    public static AdminCall<Void> delete(AclCreation acl) {
        return new SimpleCall<>(Api.DELETE_ACLS, SimpleCall.ANY, version -> DeleteAclsRequest.builder().filters(List.of(
                DeleteAclsRequest.DeleteAclsFilter.builder().resourceTypeFilter(acl.resourceType())
                        .resourceNameFilter(acl.resourceName()).patternTypeFilter(acl.resourcePatternType())
                        .principalFilter(acl.principal()).hostFilter(acl.host()).operation(acl.operation())
                        .permissionType(acl.permissionType()).build()))
                .build(),
                (body, version) -> AdminCall.Response.failed(
                        DeleteAclsResponse.read(body, version).filterResults().get(0).errorCode(),
                        null));
    }
}
