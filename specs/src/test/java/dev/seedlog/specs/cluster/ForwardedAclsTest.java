package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.simworld.SimOptions;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.CreateAclsRequest;
import dev.seedlog.wire.message.CreateAclsResponse;
import dev.seedlog.wire.message.DeleteAclsRequest;
import dev.seedlog.wire.message.DeleteAclsResponse;
import dev.seedlog.wire.message.EnvelopeRequest;
import dev.seedlog.wire.message.EnvelopeResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The controller authorizes the client of a forwarded request, not the broker that forwards it. */
class ForwardedAclsTest {

    private static final byte ANY = 1;
    private static final byte TOPIC = 2;
    private static final byte CLUSTER = 4;
    private static final byte CREATE = 5;
    private static final byte ALTER = 7;
    private static final byte DESCRIBE = 8;
    private static final byte CLUSTER_ACTION = 9;

    private final SimCluster cluster = new SimCluster(1, SimOptions.calm(), "controller", "broker", "broker")
            .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .with("allow.everyone.if.no.acl.found", "true").start().awaitReady();
    private final SimCluster.Member broker = cluster.member(2);

    private static CreateAclsRequest.AclCreation allow(byte type, String name, String host, byte operation) {
        return CreateAclsRequest.AclCreation.builder().resourceType(type).resourceName(name)
                .resourcePatternType((byte) 3).principal("User:ANONYMOUS").host(host).operation(operation)
                .permissionType((byte) 3).build();
    }

    /** Restricts the nodes to the requests of nodes, and allows the client to change ACLs. */
    private void restrict(CreateAclsRequest.AclCreation... more) {
        List<CreateAclsRequest.AclCreation> acls = new ArrayList<>(List.of(more));
        acls.add(allow(CLUSTER, "kafka-cluster", "client", ALTER));
        for (SimCluster.Member member : cluster.members) {
            acls.add(allow(CLUSTER, "kafka-cluster", member.machine().host(), CLUSTER_ACTION));
        }
        assertEquals(0, cluster.call(broker.clients(), Api.CREATE_ACLS, 3,
                CreateAclsRequest.builder().creations(acls).build(), CreateAclsResponse::read).results().stream()
                .mapToInt(CreateAclsResponse.AclCreationResult::errorCode).sum());
        cluster.world.runFor(SimCluster.SECOND);
    }

    @Test
    void aClientCreatesTheTopicsThatItMay() {
        restrict(allow(TOPIC, "mine", "client", CREATE), allow(TOPIC, "theirs", "node2", CREATE),
                allow(TOPIC, "auto", "client", CREATE), allow(TOPIC, "auto", "client", DESCRIBE));
        assertEquals(0, cluster.tryCreateTopic(broker, "mine"));
        assertEquals(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(), cluster.tryCreateTopic(broker, "theirs"));
        assertEquals(0, cluster.call(broker.clients(), Api.METADATA, 12, MetadataRequest.builder().topics(List.of(
                MetadataRequest.MetadataRequestTopic.builder().name("auto").build())).allowAutoTopicCreation(true)
                .build(), MetadataResponse::read).topics().get(0).errorCode());
    }

    /** The controller decides the earlier request first. The broker has both changes before it responds. */
    @Test
    void aMetadataRequestThatWaitsForANewTopicIsDeniedAfterItsAclWasRemoved() {
        cluster.createTopic(broker, "t");
        restrict(allow(TOPIC, "t", "client", DESCRIBE), allow(TOPIC, "t", "node2", DESCRIBE));
        cluster.member(1).machine().pause();
        cluster.callLater(broker.clients(), Api.DELETE_ACLS, 3, DeleteAclsRequest.builder().filters(List.of(
                DeleteAclsRequest.DeleteAclsFilter.builder().resourceTypeFilter(TOPIC).resourceNameFilter("t")
                        .patternTypeFilter(ANY).principalFilter(null).hostFilter("client").operation(ANY)
                        .permissionType(ANY).build()))
                .build(), DeleteAclsResponse::read, deleted -> {});
        cluster.world.runFor(SimCluster.SECOND / 10);
        List<MetadataResponse.MetadataResponseTopic> topics = new ArrayList<>();
        cluster.callLater(broker.clients(), Api.METADATA, 12, MetadataRequest.builder().topics(List.of(
                MetadataRequest.MetadataRequestTopic.builder().name("t").build(),
                MetadataRequest.MetadataRequestTopic.builder().name("new").build())).allowAutoTopicCreation(true)
                .build(), MetadataResponse::read, response -> topics.addAll(response.topics()));
        cluster.world.runFor(SimCluster.SECOND / 10);
        assertEquals(List.of(), topics);
        cluster.member(1).machine().resume();
        cluster.await("the response", () -> !topics.isEmpty());

        assertEquals(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(), topics.get(0).errorCode());
        assertEquals(List.of(), topics.get(0).partitions());
        assertEquals(0, topics.get(1).errorCode());
    }

    @Test
    void brokersWithClusterActionCanDoTheirWork() {
        restrict(allow(TOPIC, "t", "client", DESCRIBE), allow(TOPIC, "t", "client", CREATE));
        cluster.createTopic(broker, "t");
        for (SimCluster.Member member : List.of(cluster.member(2), cluster.member(3))) {
            member.machine().kill();
            cluster.start(member);
        }
        cluster.awaitReady();
        cluster.awaitSeen("t");
    }

    @Test
    void onlyNodesMaySendEnvelopes() {
        EnvelopeRequest envelope = EnvelopeRequest.builder().requestData(BufferSlice.EMPTY)
                .clientHostAddress(BufferSlice.of(new byte[4])).build();
        assertEquals(ErrorCode.INVALID_REQUEST.code(), cluster.call(cluster.member(1).controllers(), Api.ENVELOPE, 0,
                envelope, EnvelopeResponse::read).errorCode());
        restrict();
        assertEquals(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code(), cluster.call(cluster.member(1).controllers(),
                Api.ENVELOPE, 0, envelope, EnvelopeResponse::read).errorCode());
    }
}
