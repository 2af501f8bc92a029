package dev.seedlog.app.seeds;

import dev.seedlog.client.group.GroupGeneration;
import dev.seedlog.sim.oracle.response.WireTap;
import dev.seedlog.sim.workload.group.MemberRecorder;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatRequest;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Records the joins and the lost heartbeats of a KafkaConsumer (KIP-848). Only its connections show them. */
final class HeartbeatWatch implements ConnectionWatch {

    private final MemberRecorder member;
    private final WireTap tap;
    /** The sender of a heartbeat that has no response yet. */
    private @Nullable GroupGeneration pending;

    HeartbeatWatch(SimWorld world, MemberRecorder member) {
        this.member = member;
        this.tap = new WireTap(world, Set.of(Api.CONSUMER_GROUP_HEARTBEAT), Integer.MAX_VALUE, exchange -> {
            if (exchange.response() == null) {
                onRequest((ConsumerGroupHeartbeatRequest) exchange.request());
            } else {
                pending = null;
            }
        });
    }

    @Override
    public void onBytes(long connection, boolean isRequest, byte[] bytes) {
        tap.onSent(connection, isRequest, "", "", bytes);
        tap.afterEvent();
    }

    private void onRequest(ConsumerGroupHeartbeatRequest heartbeat) {
        if (pending != null) {
            member.heartbeatLost(pending);
        }
        pending = new GroupGeneration(GroupGeneration.NO_GENERATION, heartbeat.memberId());
        if (heartbeat.memberEpoch() == 0) {
            member.joining(pending);
        }
    }
}
