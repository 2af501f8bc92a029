package dev.seedlog.node;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.base.Uuid;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.env.Clock;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.forwarding.ControllerGateway;
import dev.seedlog.forwarding.VoterCalls;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.quorum.MetadataQuorum;
import dev.seedlog.quorum.storage.QuorumSettings;
import dev.seedlog.raft.Voter;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.AddRaftVoterRequest;
import dev.seedlog.wire.message.RemoveRaftVoterRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds this controller to the dynamic voter set whenever it is an observer ({@code controller.quorum.auto.join.enable},
 * KIP-853). If a voter has this node's id but a different directory id, that entry dates from before the node lost its
 * disk and is removed first. The leader validates both requests just as it validates an operator's requests, so an
 * outdated view of the voters can only cause a rejection.
 *
 * <p>A combined broker and controller node joins only while its broker is registered. Otherwise a decommissioned node
 * would add itself back to the quorum.
 */
final class QuorumAutoJoin {

    private static final Logger LOG = LoggerFactory.getLogger(QuorumAutoJoin.class);
    private static final long INTERVAL_NANOS = Nanos.ofSeconds(1);
    private static final int TIMEOUT_MS = 5_000;

    private final MetadataQuorum quorum;
    private final ControllerGateway leader;
    private final QuorumSettings settings;
    private final Uuid directoryId;
    private final boolean isBroker;
    private final Clock clock;
    private final Timer timer;
    private final RepeatedEvents rejections = new RepeatedEvents(LOG::warn);
    private boolean isStopped;

    /**
     * @param directoryId the id of this node's metadata directory
     */
    QuorumAutoJoin(ShardEnv env, MetadataQuorum quorum, ControllerGateway leader, QuorumSettings settings,
            Uuid directoryId, boolean isBroker) {
        this.isBroker = isBroker;
        this.quorum = quorum;
        this.leader = leader;
        this.settings = settings;
        this.directoryId = directoryId;
        this.clock = env.clock();
        this.timer = env.timers().create("quorum auto join", this::check);
    }

    /** Schedules the next periodic check of the voter set. */
    void schedule() {
        if (!isStopped) {
            timer.startIn(INTERVAL_NANOS);
        }
    }

    void stop() {
        isStopped = true;
        timer.stop();
    }

    private void check() {
        if (quorum.image().isEmpty() || quorum.remoteAddress() == null || quorum.kraftVersion() == 0) {
            schedule();
            return;
        }
        Voter known = quorum.driver().voters().voter(settings.nodeId());
        if (known == null && isBroker && quorum.image().cluster().broker(settings.nodeId()) == null) {
            schedule();
        } else if (known == null) {
            submit("join the voters", VoterCalls.ADD, addition());
        } else if (!known.key().directoryId().equals(directoryId)) {
            submit("remove its former directory " + known.key().directoryId() + " from the voters", VoterCalls.REMOVE,
                    RemoveRaftVoterRequest.builder().clusterId(settings.clusterId()).voterId(settings.nodeId())
                            .voterDirectoryId(known.key().directoryId()).build());
        } else {
            schedule();
        }
    }

    private AddRaftVoterRequest addition() {
        return AddRaftVoterRequest.builder().clusterId(settings.clusterId()).timeoutMs(TIMEOUT_MS)
                .voterId(settings.nodeId()).voterDirectoryId(directoryId)
                .listeners(settings.endpoints().all().stream()
                        .map(endpoint -> AddRaftVoterRequest.Listener.builder().name(endpoint.listener())
                                .host(endpoint.address().host()).port(endpoint.address().port()).build())
                        .toList())
                .ackWhenCommitted(true).build();
    }

    private <Q extends WireMessage, A extends WireMessage> void submit(String what, ControllerCall<Q, A> call,
            Q request) {
        leader.submit(call, request, TIMEOUT_MS, new Reply<A>() {
            @Override
            public void respond(A response) {
                onResult(what, ErrorCode.forCode(call.error(response)));
            }

            @Override
            public void reject(Rejection rejection) {
                onResult(what, rejection.error());
            }
        });
    }

    private void onResult(String what, ErrorCode error) {
        if (error == ErrorCode.NONE) {
            LOG.info("Controller {}: the leader accepted its request to {}", settings.nodeId(), what);
        } else if (!isStopped) {
            rejections.add(clock.nanoTime(), "Controller " + settings.nodeId() + ": failed to " + what + ", and will"
                    + " retry: " + error, "");
        }
        schedule();
    }
}
