package dev.seedlog.specs.broker.tenant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.sim.workload.hostile.RequestGenerator;
import dev.seedlog.sim.workload.hostile.ValidValues;
import dev.seedlog.wire.Api;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Ordinary consumers that share their principal with the flood of an {@link Overload}. */
final class SameUserClients {
    private static final int COMMIT_BYTES = 2_000;
    /** The waiting requests take over half of the coordinator shard's budget. */
    private static final int WAITING_MEMBERS = 30;
    private static final int SUBSCRIPTION_BYTES = 30_000;
    /** Later versions need a second request to join. */
    private static final short JOIN_VERSION = 3;

    private final TenantCluster cluster;
    private final Tenant user;
    private final ValidValues member;
    private final ValidValues commit;
    private final List<WireClient> waitingMembers = new ArrayList<>();

    SameUserClients(TenantCluster cluster) {
        this.cluster = cluster;
        user = new Tenant(cluster, cluster.abuser.user());
        member = join("mallory-readers");
        commit = user.values("mallory-offsets");
        commit.put("m".repeat(COMMIT_BYTES), "committedMetadata");
        commit();
    }

    private ValidValues join(String group) {
        ValidValues values = user.values(group);
        ValidValues.stepsBefore(Api.HEARTBEAT)
                .forEach(step -> values.learn(user.call(step.api(), step.version(), values)));
        return values;
    }

    /** Starts a rebalance of another group, which waits for a member that does not rejoin. */
    void startSlowRebalance() {
        join("mallory-wide");
        ValidValues values = user.values("mallory-wide");
        values.put(600_000, "rebalanceTimeoutMs");
        values.put(BufferSlice.of(new byte[SUBSCRIPTION_BYTES]), "metadata");
        for (int i = 0; i < WAITING_MEMBERS; i++) {
            WireClient connection = cluster.connect(user.user());
            connection.send(Api.JOIN_GROUP, JOIN_VERSION,
                    RequestGenerator.generate(Api.JOIN_GROUP, JOIN_VERSION, values));
            waitingMembers.add(connection);
        }
        cluster.driver.runFor(Duration.ofMillis(100));
        assertEquals(0, waitingMembers.stream().filter(WireClient::hasResponse).count(), "members that do not wait");
    }

    /** Sends an offset commit without waiting for the response. */
    void startCommit() {
        short version = user.versionOf(Api.OFFSET_COMMIT);
        cluster.connect(user.user()).send(Api.OFFSET_COMMIT, version,
                RequestGenerator.generate(Api.OFFSET_COMMIT, version, commit));
    }

    void commit() {
        call(Api.OFFSET_COMMIT, commit);
    }

    void heartbeat() {
        call(Api.HEARTBEAT, member);
    }

    long disconnectedMembers() {
        return waitingMembers.stream().filter(WireClient::isClosed).count();
    }

    private void call(Api api, ValidValues values) {
        assertEquals(Set.of(), Tenant.errorsIn(user.call(api, values)),
                api.apiName() + " failed for the flooding user");
    }
}
