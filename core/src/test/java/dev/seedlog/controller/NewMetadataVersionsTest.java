package dev.seedlog.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.node.NodeRegistrationHandler;
import dev.seedlog.controller.security.CreateAclsHandler;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ControllerRegistrationRequest;
import dev.seedlog.wire.message.CreateAclsRequest;
import dev.seedlog.wire.message.UnregisterControllerRequest;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The controller writes records of Kafka 4.4 only at a metadata version that earlier releases reject. */
class NewMetadataVersionsTest {

    @Test
    void unregisteringAControllerRequiresMetadataVersion33() {
        ControllerFixture old = withController(MetadataVersion.V4_4_IV1);
        assertEquals(ErrorCode.UNSUPPORTED_VERSION, rejectedUnregistration(old, 7));

        ControllerFixture cluster = withController(MetadataVersion.V4_4_IV2);
        assertEquals(ErrorCode.INVALID_REQUEST, rejectedUnregistration(cluster, ControllerFixture.NODE_ID));
        cluster.respond(NodeRegistrationHandler.UNREGISTER_CONTROLLER_CALL, unregistration(7));
        assertEquals(Set.of(), cluster.image().cluster().controllers().keySet());
        assertEquals(ErrorCode.CONTROLLER_ID_NOT_REGISTERED, rejectedUnregistration(cluster, 7));
    }

    @Test
    void cidrAclsRequireMetadataVersion32() {
        assertEquals(ErrorCode.UNSUPPORTED_VERSION, createAclForRange(MetadataVersion.V4_4_IV0));
        assertEquals(ErrorCode.NONE, createAclForRange(MetadataVersion.V4_4_IV1));
    }

    private static ControllerFixture withController(MetadataVersion version) {
        ControllerFixture cluster = new ControllerFixture(version);
        cluster.respond(NodeRegistrationHandler.REGISTER_CALL,
                ControllerRegistrationRequest.builder().controllerId(7).incarnationId(new Uuid(7, 7)).build());
        return cluster;
    }

    private static UnregisterControllerRequest unregistration(int id) {
        return UnregisterControllerRequest.builder().controllerId(id).build();
    }

    private static ErrorCode rejectedUnregistration(ControllerFixture cluster, int id) {
        return cluster.rejection(NodeRegistrationHandler.UNREGISTER_CONTROLLER_CALL, unregistration(id)).error();
    }

    private static ErrorCode createAclForRange(MetadataVersion version) {
        CreateAclsRequest.AclCreation acl = CreateAclsRequest.AclCreation.builder().resourceType((byte) 2)
                .resourceName("orders").resourcePatternType((byte) 3).principal("User:a").host("10.0.0.0/8")
                .operation((byte) 3).permissionType((byte) 3).build();
        return ErrorCode.forCode(new ControllerFixture(version)
                .respond(CreateAclsHandler.CALL, CreateAclsRequest.builder().creations(List.of(acl)).build())
                .results().get(0).errorCode());
    }
}
