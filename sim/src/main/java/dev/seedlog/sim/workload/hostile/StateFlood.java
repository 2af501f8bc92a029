package dev.seedlog.sim.workload.hostile;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.CreateDelegationTokenRequest;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.DescribeDelegationTokenRequest;
import dev.seedlog.wire.message.DescribeDelegationTokenResponse;
import dev.seedlog.wire.message.JoinGroupRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Tries to exceed the cluster's limits on stored state, using delegation tokens, a group member, or a topic's
 * partitions. {@link CoordinatorFlood} targets the coordinator memory budgets that other clients depend on.
 */
public final class StateFlood implements HostileAction {
    private static final int OWNER_TOKEN_BYTES = 64 * 1024;
    private static final int OWNER_SHARES = 64;
    private static final int GROUP_BYTES = 400_000;
    private static final int TRANSACTION_BYTES = 200_000;
    private static final int MAX_REPLICAS = 300;
    private static final int TOKENS_AT_ONCE = 3;
    private static final int MAX_RENEWER_LENGTH = 10_000;
    private static final int TIMEOUT_MS = 10_000;
    /** Later versions first return a member id. */
    private static final short JOIN_VERSION = 3;

    /** Adds the limits that the floods expect to the settings of the nodes. */
    public static void configure(Map<String, String> node) {
        node.put("delegation.token.secret.key", "secret");
        node.put("seedlog.metadata.max.bytes", String.valueOf(OWNER_SHARES * OWNER_TOKEN_BYTES));
        node.put("seedlog.broker.max.replicas", String.valueOf(MAX_REPLICAS));
        node.put("seedlog.group.state.max.bytes", String.valueOf(GROUP_BYTES));
        node.put("seedlog.transaction.state.max.bytes", String.valueOf(TRANSACTION_BYTES));
        node.put("seedlog.producer.state.max.bytes", String.valueOf(ProducerFlood.MAX_BYTES));
    }

    /** Whether the settings of the nodes have these limits. */
    public static boolean isConfigured(Map<String, String> node) {
        Map<String, String> limits = new TreeMap<>();
        configure(limits);
        return node.entrySet().containsAll(limits.entrySet());
    }

    @Override
    public void start(HostileClient client) {
        client.oneOf(List.<Consumer<HostileClient>>of(StateFlood::createTokens, StateFlood::createTokens,
                StateFlood::joinTooLarge, StateFlood::createTopic)).accept(client);
    }

    private static void createTokens(HostileClient client) {
        HostileConnection connection = client.connect();
        for (int i = 0; i < TOKENS_AT_ONCE; i++) {
            connection.send(Api.CREATE_DELEGATION_TOKEN, client.version(Api.CREATE_DELEGATION_TOKEN, 0),
                    CreateDelegationTokenRequest.builder().maxLifetimeMs(-1).renewers(List.of(
                            CreateDelegationTokenRequest.CreatableRenewers.builder().principalType("User")
                                    .principalName("x".repeat(client.random().nextInt(MAX_RENEWER_LENGTH))).build()))
                            .build(),
                    response -> {});
        }
        connection.send(Api.DESCRIBE_DELEGATION_TOKEN, client.version(Api.DESCRIBE_DELEGATION_TOKEN, 0),
                DescribeDelegationTokenRequest.builder().owners(null).build(), response -> {
                    long sizeBytes = ((DescribeDelegationTokenResponse) response).tokens().stream()
                            .flatMap(token -> token.renewers().stream())
                            .mapToLong(renewer -> (long) Character.BYTES * renewer.principalName().length()).sum();
                    client.reachedIf(RunSituation.TOKEN_LIMIT_REACHED,
                            sizeBytes + Character.BYTES * MAX_RENEWER_LENGTH > OWNER_TOKEN_BYTES);
                    if (sizeBytes > OWNER_TOKEN_BYTES) {
                        client.broken("state-limit-exceeded", Scope.CLUSTER,
                                "the tokens of the hostile user have " + sizeBytes + " bytes");
                    }
                    connection.close();
                });
    }

    private static void joinTooLarge(HostileClient client) {
        HostileConnection connection = client.connect();
        join(connection, HostileUser.NAME + "-large", GROUP_BYTES, error -> {
            client.reachedIf(RunSituation.GROUP_LIMIT_REACHED, error == ErrorCode.POLICY_VIOLATION);
            if (error == ErrorCode.NONE) {
                client.broken("state-limit-exceeded", Scope.CLUSTER,
                        "a member has joined that is larger than its budget");
            }
            connection.close();
        });
    }

    /** Joins a group as a member with so many bytes of metadata. */
    static void join(HostileConnection connection, String groupId, int metadataBytes, Consumer<ErrorCode> onResponse) {
        connection.send(Api.JOIN_GROUP, JOIN_VERSION, JoinGroupRequest.builder().groupId(groupId)
                .sessionTimeoutMs(TIMEOUT_MS).rebalanceTimeoutMs(TIMEOUT_MS).memberId("").protocolType("any")
                .protocols(List.of(JoinGroupRequest.JoinGroupRequestProtocol.builder().name("any")
                        .metadata(BufferSlice.of(new byte[metadataBytes])).build()))
                .build(), response -> onResponse.accept(ErrorCode.forCode(((JoinGroupResponse) response).errorCode())));
    }

    private static void createTopic(HostileClient client) {
        int partitions = MAX_REPLICAS * client.workload().bootstrap().size() + 1;
        HostileConnection connection = client.connectAsSuperUser();
        connection.send(Api.CREATE_TOPICS, client.version(Api.CREATE_TOPICS, 0), CreateTopicsRequest.builder()
                .timeoutMs(TIMEOUT_MS).topics(List.of(CreateTopicsRequest.CreatableTopic.builder().name("too-large")
                        .numPartitions(partitions).replicationFactor((short) 1).build()))
                .build(), response -> {
                    client.reachedIf(RunSituation.REPLICA_LIMIT_REACHED,
                            ((CreateTopicsResponse) response).topics().get(0).errorCode() == ErrorCode.POLICY_VIOLATION
                                    .code());
                    if (((CreateTopicsResponse) response).topics().get(0).errorCode() == 0) {
                        client.broken("state-limit-exceeded", Scope.CLUSTER,
                                "a topic with " + partitions + " partitions was created");
                    }
                    connection.close();
                });
    }
}
