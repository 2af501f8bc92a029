package dev.seedlog.server.group;

import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.machine.GroupStateMachine;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.ReplicaManager;
import dev.seedlog.replica.leader.PartitionLeader;
import dev.seedlog.replica.leader.TransactionVerification;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.grant.Grants;
import dev.seedlog.server.service.TransactionProtocol;
import dev.seedlog.server.service.TransactionVerifier;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import dev.seedlog.wire.message.TxnOffsetCommitRequest;
import dev.seedlog.wire.message.TxnOffsetCommitResponse;
import java.util.ArrayList;
import java.util.List;

/**
 * Handles TxnOffsetCommit, versions 0 to 6, which commits offsets as part of a producer's transaction. Later versions
 * add leader epochs (v2), group member validation (v3, KIP-447) and TRANSACTION_ABORTABLE (v4). Version 5 implicitly
 * adds the group to the transaction (KIP-890). Version 6 uses topic ids, and distinguishes a missing group or a stale
 * member epoch from an illegal generation (KIP-1319).
 */
final class TxnOffsetCommitHandler {

    private static final short FIRST_VERSION_WITH_LOADING = 2;
    private static final short FIRST_VERSION_BY_ID = 6;

    private final CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators;
    private final MetadataView metadata;
    private final ReplicaManager replicas;
    private final Grants grants;
    private final TransactionVerifier verifier;

    TxnOffsetCommitHandler(CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators, MetadataView metadata,
            ReplicaManager replicas, Grants grants, TransactionVerifier verifier) {
        this.coordinators = coordinators;
        this.metadata = metadata;
        this.replicas = replicas;
        this.grants = grants;
        this.verifier = verifier;
    }

    void handle(RequestContext context, TxnOffsetCommitRequest request) {
        OffsetCommitHandler.commit(context, metadata, asOffsetCommit(request),
                context.version() >= FIRST_VERSION_BY_ID,
                committed -> context.respond(response(committed, context.version())),
                (existing, reply) -> verify(context, request, existing, reply));
    }

    /** The first offsets of a transaction wait until its coordinator has added the group's partition. */
    private void verify(RequestContext context, TxnOffsetCommitRequest request, OffsetCommitRequest existing,
            Reply<OffsetCommitResponse> reply) {
        if (request.groupId().isEmpty()) {
            reply.reject(Rejection.of(ErrorCode.INVALID_GROUP_ID));
            return;
        }
        Replica replica = replicas.find(InternalTopics.CONSUMER_OFFSETS, coordinators.partitionFor(request.groupId()));
        if (replica == null || replica.unavailable() != ErrorCode.NONE) {
            reply.reject(Rejection.of(ErrorCode.NOT_COORDINATOR));
            return;
        }
        TransactionProtocol protocol = TransactionProtocol.ofOffsetCommit(context.version());
        PartitionLeader leader = replica.requireLeader();
        TransactionVerification verification = leader.verificationOf(request.producerId(),
                request.producerEpoch(), protocol == TransactionProtocol.IMPLICIT);
        if (verification == null) {
            commit(context, request, existing, reply);
            return;
        }
        verification.await(context.guardCallback(error -> {
            if (grants.on(context.client(), AclOperation.READ, ResourceType.GROUP, request.groupId()) == null) {
                reply.reject(Rejection.of(ErrorCode.GROUP_AUTHORIZATION_FAILED));
            } else if (existing.topics().stream().anyMatch(topic -> grants.on(context.client(), AclOperation.READ,
                    ResourceType.TOPIC, topic.name()) == null)) {
                reply.reject(Rejection.of(ErrorCode.TOPIC_AUTHORIZATION_FAILED));
            } else if (leader.isEpochEnded()) {
                // Another coordinator may have ended the transaction since.
                reply.reject(Rejection.of(ErrorCode.NOT_COORDINATOR));
            } else if (error == ErrorCode.NONE) {
                commit(context, request, existing, reply);
            } else {
                // Old clients do not understand errors of the transaction coordinator. This one makes them look for the
                // group coordinator again, because this broker may be isolated.
                reply.reject(Rejection.of(error == ErrorCode.NOT_ENOUGH_REPLICAS
                        ? ErrorCode.COORDINATOR_NOT_AVAILABLE : error));
            }
        }));
        if (verification.beginAsking()) {
            verifier.verify(request.transactionalId(), protocol, List.of(
                    new TransactionVerifier.Question(replica.topic(), replica.partition(), verification)));
        }
    }

    private void commit(RequestContext context, TxnOffsetCommitRequest request, OffsetCommitRequest existing,
            Reply<OffsetCommitResponse> reply) {
        ProducerIdAndEpoch producer = new ProducerIdAndEpoch(request.producerId(), request.producerEpoch());
        coordinators.submitInTransaction(request.groupId(), producer,
                groups -> groups.commitInTransaction(existing, producer).by(context.client().user()), reply);
    }

    private static OffsetCommitRequest asOffsetCommit(TxnOffsetCommitRequest request) {
        List<OffsetCommitRequest.OffsetCommitRequestTopic> topics = new ArrayList<>(request.topics().size());
        for (TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic topic : request.topics()) {
            topics.add(OffsetCommitRequest.OffsetCommitRequestTopic.builder().name(topic.name())
                    .topicId(topic.topicId())
                    .partitions(topic.partitions().stream()
                            .map(partition -> OffsetCommitRequest.OffsetCommitRequestPartition.builder()
                                    .partitionIndex(partition.partitionIndex())
                                    .committedOffset(partition.committedOffset())
                                    .committedLeaderEpoch(partition.committedLeaderEpoch())
                                    .committedMetadata(partition.committedMetadata()).build())
                            .toList())
                    .build());
        }
        return OffsetCommitRequest.builder().groupId(request.groupId())
                .generationIdOrMemberEpoch(request.generationIdOrMemberEpoch()).memberId(request.memberId())
                .groupInstanceId(request.groupInstanceId()).topics(topics).build();
    }

    private static TxnOffsetCommitResponse response(OffsetCommitResponse committed, short version) {
        List<TxnOffsetCommitResponse.TxnOffsetCommitResponseTopic> topics = new ArrayList<>(committed.topics().size());
        for (OffsetCommitResponse.OffsetCommitResponseTopic topic : committed.topics()) {
            topics.add(TxnOffsetCommitResponse.TxnOffsetCommitResponseTopic.builder().name(topic.name())
                    .topicId(topic.topicId())
                    .partitions(topic.partitions().stream()
                            .map(partition -> result(partition.partitionIndex(), known(partition.errorCode(), version)))
                            .toList())
                    .build());
        }
        return TxnOffsetCommitResponse.builder().topics(topics).build();
    }

    /** Replaces an error that clients of a version do not know. */
    private static short known(short error, short version) {
        if (version < FIRST_VERSION_BY_ID
                && (error == ErrorCode.GROUP_ID_NOT_FOUND.code() || error == ErrorCode.STALE_MEMBER_EPOCH.code())) {
            return ErrorCode.ILLEGAL_GENERATION.code();
        }
        return version < FIRST_VERSION_WITH_LOADING && error == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS.code()
                ? ErrorCode.COORDINATOR_NOT_AVAILABLE.code() : error;
    }

    private static TxnOffsetCommitResponse.TxnOffsetCommitResponsePartition result(int partition, short error) {
        return TxnOffsetCommitResponse.TxnOffsetCommitResponsePartition.builder().partitionIndex(partition)
                .errorCode(error).build();
    }

    /** The response if the entire request fails. */
    static WireMessage failed(TxnOffsetCommitRequest request, short version, ErrorCode error) {
        List<TxnOffsetCommitResponse.TxnOffsetCommitResponseTopic> topics = new ArrayList<>(request.topics().size());
        for (TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic topic : request.topics()) {
            topics.add(TxnOffsetCommitResponse.TxnOffsetCommitResponseTopic.builder().name(topic.name())
                    .topicId(topic.topicId())
                    .partitions(topic.partitions().stream()
                            .map(partition -> result(partition.partitionIndex(), error.code())).toList())
                    .build());
        }
        return TxnOffsetCommitResponse.builder().topics(topics).build();
    }
}
