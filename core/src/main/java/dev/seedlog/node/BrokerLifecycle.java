package dev.seedlog.node;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.base.Uuid;
import dev.seedlog.controller.node.BrokerHeartbeatHandler;
import dev.seedlog.controller.node.BrokerRegistrationHandler;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.forwarding.ControllerGateway;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.storage.DirectoryEpochs;
import dev.seedlog.node.shard.StorageReporter;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.LogSizesWantedField;
import dev.seedlog.wire.extension.ShardStallField;
import dev.seedlog.wire.frame.Dialect;
import dev.seedlog.wire.message.BrokerHeartbeatRequest;
import dev.seedlog.wire.message.BrokerHeartbeatResponse;
import dev.seedlog.wire.message.BrokerRegistrationResponse;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages a broker's registration, heartbeats and controlled shutdown (KIP-631). This is the counterpart of Kafka's
 * {@code BrokerLifecycleManager}.
 *
 * <p>The controller needs to know whether a broker is alive and has current metadata before making it a partition
 * leader. The broker first registers to obtain a broker epoch, and starts out fenced. It then sends periodic heartbeats
 * that carry its last applied metadata offset. After {@link #readyToUnfence}, the heartbeats ask the controller to
 * unfence the broker. After {@link #beginShutdown}, they ask the controller to transfer partition leadership to other
 * brokers.
 *
 * <p>At most one request is in flight, and the state only moves forward. Failed requests are retried with exponential
 * backoff, but failing to register within {@code initial.broker.registration.timeout.ms} is fatal.
 */
public final class BrokerLifecycle {

    /** The lifecycle states, in order. States may be skipped, but are never revisited. */
    public enum State {
        /** No request was sent yet. */
        NEW,
        /** The registration is pending. */
        REGISTERING,
        /** Registered and fenced. */
        FENCED,
        /** Unfenced. The controller may fence the broker again for a while. */
        RUNNING,
        /** The broker was unregistered while running. It does not register again until it is restarted. */
        UNREGISTERED,
        /** Waiting for partition leadership to be transferred to other brokers. */
        SHUTTING_DOWN,
        /** The broker may stop. No more heartbeats are sent. */
        STOPPED
    }

    /** Receives broker lifecycle events. */
    public interface Listener {

        /** The broker was unfenced. Called once. */
        void onUnfenced();

        /** The broker may stop. Called once. */
        void onShutdownReady();

        /** The broker failed to register before the registration timeout, and must stop. */
        void onFatal(String why);
    }

    private static final Logger LOG = LoggerFactory.getLogger(BrokerLifecycle.class);
    private static final long NANOS_PER_MS = 1_000_000L;
    private static final long FIRST_RETRY_MS = 10;
    private static final long UNFENCE_INTERVAL_MS = 100;
    private static final long SHUTDOWN_INTERVAL_MS = 50;

    private final ShardEnv env;
    private final ControllerGateway controller;
    private final LongSupplier appliedOffset;
    private final BrokerTiming timing;
    private final Listener listener;
    private Runnable onSendingHeartbeat = () -> {};
    private final Timer timer;
    private final Timer registrationTimeout;
    private final Uuid incarnationId;
    private final int brokerId;
    private final Supplier<BrokerRegistration> registration;
    private final StorageReporter storage;
    private final PeerReachability reachability;
    private final RepeatedEvents rejections = new RepeatedEvents(LOG::warn);
    private State state = State.NEW;
    /** The epoch assigned by the controller, or -1 before registration. */
    private long brokerEpoch = -1;
    /** Whether the broker is ready for clients, so that heartbeats ask for unfencing. */
    private boolean ready;
    /** Whether a registration or heartbeat request is in flight. */
    private boolean awaiting;
    /** Whether an immediate heartbeat was requested while another request was in flight. */
    private boolean urgent;
    /** Whether the broker must register again because the metadata does not list its log directories. */
    private boolean directoriesUnknown;
    /** Whether the last image had the registration of this process. */
    private boolean isInMetadata;
    /** The last registration of another process with this broker id. */
    private @Nullable BrokerImage other;
    /** The monotonic time at which the broker epoch of {@link #other} was first seen. */
    private long otherSinceNanos;
    /** The last broker epoch in which another process was unfenced. */
    private long otherLiveEpoch = -1;
    /** The backoff before the next retry. */
    private long retryMs = FIRST_RETRY_MS;
    /** The ids of the offline log directories, sent in every heartbeat. */
    private List<Uuid> offlineDirectories = List.of();
    /** The cordoned log directories. Null until the broker applies metadata, which may override the setting. */
    private @Nullable List<Uuid> cordonedDirectories;
    /** The most recently flushed log directory epochs, sent in every heartbeat. */
    private DirectoryEpochs directoryEpochs = DirectoryEpochs.NONE;
    /** How long a shard has been stalled, or 0. */
    private long stalledMs;
    /** The most recent request error, for diagnostics. Reset to null by a successful registration. */
    private @Nullable String lastProblem;

    /**
     * @param appliedOffset the offset of the last metadata record that this broker has applied
     * @param registration returns the current content of the registration
     */
    BrokerLifecycle(ShardEnv env, int brokerId, ControllerGateway controller, LongSupplier appliedOffset,
            Supplier<BrokerRegistration> registration, StorageReporter storage, BrokerTiming timing,
            Listener listener) {
        this.env = env;
        this.controller = controller;
        this.appliedOffset = appliedOffset;
        this.timing = timing;
        this.listener = listener;
        this.timer = env.timers().create("broker heartbeat", this::communicate);
        this.registrationTimeout = env.timers().create("broker registration", this::onRegistrationTimeout);
        RandomSource random = env.random().fork("broker incarnation");
        this.incarnationId = new Uuid(random.nextLong(), random.nextLong());
        this.brokerId = brokerId;
        this.registration = registration;
        this.storage = storage;
        this.reachability = new PeerReachability(env, brokerId, this::sendHeartbeatNow);
    }

    /** Lets a test observe heartbeats, which bypass the network if the active controller is in this process. */
    void whenSendingHeartbeat(Runnable action) {
        onSendingHeartbeat = action;
    }

    /** Registers, then sends heartbeats. */
    public void start() {
        become(State.REGISTERING);
        registrationTimeout.startIn(timing.registrationTimeoutMs() * NANOS_PER_MS);
        communicate();
    }

    /** The broker is ready for clients, and asks to be unfenced from now on. */
    public void readyToUnfence() {
        ready = true;
        sendNow();
    }

    /**
     * Sends a heartbeat immediately. Called when the heartbeat connection closes or the quorum leader changes, because
     * the controller may otherwise consider this broker dead.
     */
    public void sendHeartbeatNow() {
        if (state == State.FENCED || state == State.RUNNING) {
            sendNow();
        }
    }

    /** Reports offline log directories, so that the controller elects other leaders for their partitions. */
    public void directoriesOffline(List<Uuid> offline) {
        offlineDirectories = List.copyOf(offline);
        sendNow();
    }

    /** Reports the cordoned log directories. If all are cordoned, the broker is assigned no new replicas (KIP-1066). */
    public void directoriesCordoned(List<Uuid> cordoned) {
        List<Uuid> before = cordonedDirectories == null ? List.of() : cordonedDirectories;
        cordonedDirectories = List.copyOf(cordoned);
        if (!cordoned.equals(before)) {
            LOG.info("Broker {}: cordoned log directories {} -> {}", brokerId, before, cordoned);
            sendNow();
        }
    }

    /**
     * Reports how long a shard has been stalled, or 0 once it has resumed. After the session timeout, heartbeats ask to
     * be fenced, which a Kafka controller also understands.
     */
    void shardStalled(long durationMs) {
        boolean isUrgent = durationMs == 0 || stalledMs < timing.sessionTimeoutMs();
        stalledMs = durationMs;
        if (isUrgent) {
            sendHeartbeatNow();
        }
    }

    /** Sets the flushed log directory epochs to include in subsequent heartbeats. */
    public void directoryEpochsFlushed(DirectoryEpochs epochs) {
        directoryEpochs = epochs;
    }

    /**
     * Applies new metadata. The broker counts as registered as soon as the metadata contains its incarnation id, even
     * without a response, because a slow controller might never respond before the request times out. If the metadata
     * version gained log directory support (KIP-858) after the broker registered, the broker registers again to report
     * its directories.
     */
    public void onMetadata(MetadataImage image) {
        reachability.onMetadata(image.cluster());
        BrokerImage self = image.cluster().broker(brokerId);
        boolean known = self != null && self.incarnationId().equals(incarnationId);
        if (known && requireNonNull(self).epoch() > brokerEpoch && state != State.STOPPED) {
            registered(self.epoch());
        }
        if (self == null && isInMetadata) {
            unregistered();
        }
        isInMetadata = known;
        if (self != null && !known) {
            noteOtherProcess(self);
        }
        directoriesUnknown =
                known && image.metadataVersion().hasDirectories() && requireNonNull(self).logDirs().isEmpty();
        if (directoriesUnknown && state == State.RUNNING) {
            sendNow();
        }
    }

    private void unregistered() {
        if (state == State.SHUTTING_DOWN) {
            shutdownReady();
        } else if (state != State.STOPPED) {
            become(State.UNREGISTERED);
            LOG.info(
                    "Broker {} was unregistered, and can be stopped. If it is restarted, it will rejoin the cluster",
                    brokerId);
        }
    }

    private void noteOtherProcess(BrokerImage registered) {
        if (other == null || other.epoch() != registered.epoch()) {
            otherSinceNanos = env.clock().nanoTime();
        }
        if (!registered.fenced()) {
            otherLiveEpoch = registered.epoch();
        }
        other = registered;
    }

    /**
     * Starts a controlled shutdown. {@link Listener#onShutdownReady()} is called when other brokers have taken over.
     */
    public void beginShutdown() {
        if (state == State.SHUTTING_DOWN || state == State.STOPPED) {
            return;
        }
        boolean registered = state == State.FENCED || state == State.RUNNING;
        registrationTimeout.stop();
        become(State.SHUTTING_DOWN);
        if (registered) {
            sendNow();
        } else {
            shutdownReady();
        }
    }

    /** Stops without notifying the controller. */
    public void stop() {
        timer.stop();
        registrationTimeout.stop();
        reachability.stop();
        state = State.STOPPED;
    }

    /** The current state. */
    public State state() {
        return state;
    }

    /** The broker epoch; -1 before the registration. */
    public long brokerEpoch() {
        return brokerEpoch;
    }

    /** The incarnation id of this process. */
    public Uuid incarnationId() {
        return incarnationId;
    }

    /** The reason why the broker is not unfenced yet. */
    public String waitingFor() {
        String what = switch (state) {
            case NEW -> "the log directories to record that broker " + brokerId + " is about to register";
            case REGISTERING -> "the active controller to register broker " + brokerId + ", until"
                    + " initial.broker.registration.timeout.ms=" + timing.registrationTimeoutMs() + " expires";
            default -> ready ? "the active controller to unfence broker " + brokerId
                    + ", which it does when the broker has read the metadata up to its registration"
                    : "the node's shards to apply the metadata";
        };
        return lastProblem == null ? what : what + "; the last response was " + lastProblem;
    }

    private void sendNow() {
        if (awaiting) {
            urgent = true;
        } else if (state != State.NEW && state != State.STOPPED) {
            timer.startIn(0);
        }
    }

    PeerReachability reachability() {
        return reachability;
    }

    private void communicate() {
        if (state == State.STOPPED || state == State.UNREGISTERED || awaiting) {
            return;
        }
        awaiting = true;
        urgent = false;
        if (state == State.REGISTERING || (state == State.RUNNING && directoriesUnknown) || isReplacedByDeadProcess()) {
            controller.submit(BrokerRegistrationHandler.CALL,
                    registration.get().request(incarnationId, Dialect.of(env)), timing.sessionTimeoutMs() / 2,
                    new Receiver<>(this::onRegistration));
        } else {
            BrokerHeartbeatRequest request = BrokerHeartbeatRequest.builder().brokerId(brokerId)
                    .brokerEpoch(brokerEpoch).currentMetadataOffset(appliedOffset.getAsLong())
                    .wantFence(!ready || stalledMs >= timing.sessionTimeoutMs())
                    .wantShutDown(state == State.SHUTTING_DOWN).offlineLogDirs(offlineDirectories)
                    .cordonedLogDirs(cordonedDirectories)
                    .unknownTaggedFields(
                            Extension.fields(directoryEpochs.toField(), storage.diskUsage(), storage.takeSizes(),
                                    stalledMs == 0 ? null : new ShardStallField(stalledMs),
                                    reachability.unreachableField(), reachability.unconfirmedField()))
                    .build();
            onSendingHeartbeat.run();
            controller.submit(BrokerHeartbeatHandler.CALL, request, timing.sessionTimeoutMs() / 2,
                    new Receiver<>(this::onHeartbeat));
        }
    }

    /**
     * Returns whether a delayed registration request from an earlier process has replaced this process's registration.
     * The earlier process must be dead, because this process holds the locks on the same log directories. A live
     * process running on a copy of the directories would be unfenced within one session timeout, so this method waits
     * that long and never returns true once such a process has been unfenced.
     */
    private boolean isReplacedByDeadProcess() {
        return other != null && other.epoch() > brokerEpoch && otherLiveEpoch < brokerEpoch
                && env.clock().nanoTime() - otherSinceNanos > timing.sessionTimeoutMs() * NANOS_PER_MS
                && !Collections.disjoint(other.logDirs(), registration.get().logDirs());
    }

    private void onRegistration(BrokerRegistrationResponse response) {
        if (response.errorCode() != ErrorCode.NONE.code()) {
            ErrorCode error = ErrorCode.forCode(response.errorCode());
            if (error == ErrorCode.UNSUPPORTED_VERSION) {
                rejections.add(env.clock().nanoTime(), "Broker " + brokerId + ": the controller rejected its"
                        + " registration: " + explain(error), "");
            }
            retry(explain(error));
            return;
        }
        registered(response.brokerEpoch());
        directoriesUnknown = false;
        timer.startIn(0);
    }

    /** Adds an explanation to an error code, because the registration response has no error message field. */
    private static String explain(ErrorCode error) {
        return error + switch (error) {
            case INVALID_REGISTRATION -> ", usually because another broker has the same directory.id in its"
                    + " meta.properties";
            case UNSUPPORTED_VERSION -> ", because the cluster has finalized a feature level outside of "
                    + SupportedFeatures.CURRENT.ranges() + ". Find it with kafka-features.sh describe, and lower it"
                    + " or run a release that supports it";
            default -> "";
        };
    }

    private void registered(long epoch) {
        lastProblem = null;
        registrationTimeout.stop();
        retryMs = FIRST_RETRY_MS;
        if (brokerEpoch >= 0 && epoch != brokerEpoch) {
            env.probes().report(LOG, new NodeEvent.RegisteredAgain(brokerId, brokerEpoch, epoch));
        }
        brokerEpoch = epoch;
        if (state == State.REGISTERING) {
            become(State.FENCED);
        }
    }

    private void onHeartbeat(BrokerHeartbeatResponse response) {
        if (response.errorCode() != ErrorCode.NONE.code()) {
            String error = ErrorCode.forCode(response.errorCode()).toString();
            rejections.add(env.clock().nanoTime(), "Broker " + brokerId + ": the controller rejected its heartbeat: "
                    + error, "");
            retry(error);
            return;
        }
        retryMs = FIRST_RETRY_MS;
        if (state == State.SHUTTING_DOWN) {
            if (response.shouldShutDown()) {
                shutdownReady();
            } else {
                timer.startIn(Math.min(SHUTDOWN_INTERVAL_MS, timing.heartbeatIntervalMs()) * NANOS_PER_MS);
            }
            return;
        }
        reachability.onHeartbeat(response);
        boolean unfenced = state == State.FENCED && ready && !response.isFenced();
        if (unfenced) {
            become(State.RUNNING);
        }
        // Send heartbeats more often while waiting to be unfenced, to speed up startup.
        boolean soon = urgent || (state == State.FENCED && ready);
        // The next heartbeat follows after broker.heartbeat.interval.ms at the latest.
        long intervalMs =
                soon ? Math.min(UNFENCE_INTERVAL_MS, timing.heartbeatIntervalMs()) : timing.heartbeatIntervalMs();
        timer.startIn(urgent ? 0 : intervalMs * NANOS_PER_MS);
        // The rare path sends no heartbeats until the controller has fenced the broker.
        if (state == State.RUNNING && !urgent && env.faults().at("broker.heartbeat.late")) {
            timer.startIn(2 * timing.sessionTimeoutMs() * NANOS_PER_MS);
        }
        if (ready && LogSizesWantedField.isIn(response)) {
            storage.collectSizes(this::sendNow);
        }
        if (unfenced) {
            listener.onUnfenced();
        }
    }

    private void shutdownReady() {
        stop();
        listener.onShutdownReady();
    }

    private void retry(String why) {
        lastProblem = why;
        LOG.debug("Broker {}: retrying its request to the controller in {} ms: {}", brokerId, retryMs, why);
        timer.startIn(retryMs * NANOS_PER_MS);
        retryMs = Math.min(2 * retryMs, Math.max(FIRST_RETRY_MS, timing.heartbeatIntervalMs()));
    }

    private void onRegistrationTimeout() {
        stop();
        listener.onFatal("broker " + brokerId + " could not register with the controller within "
                + timing.registrationTimeoutMs() + " ms (initial.broker.registration.timeout.ms)"
                + (lastProblem == null ? "" : "; the last response was " + lastProblem));
    }

    private void become(State next) {
        Invariant.check(next.ordinal() > state.ordinal(), "broker-lifecycle-state", "state went back from " + state);
        state = next;
    }

    /** Handles a response, unless the broker has stopped. */
    private final class Receiver<A> implements Reply<A> {

        private final Consumer<A> onResponse;

        private Receiver(Consumer<A> onResponse) {
            this.onResponse = onResponse;
        }

        @Override
        public void respond(A response) {
            awaiting = false;
            if (state != State.STOPPED) {
                onResponse.accept(response);
            }
        }

        @Override
        public void reject(Rejection rejection) {
            awaiting = false;
            if (state != State.STOPPED) {
                retry(rejection.error() + (rejection.message() == null ? "" : ", " + rejection.message()));
            }
        }
    }
}
