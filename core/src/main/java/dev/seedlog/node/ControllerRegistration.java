package dev.seedlog.node;

import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.controller.node.NodeRegistrationHandler;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.forwarding.ControllerGateway;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.ClusterMinIsr;
import dev.seedlog.metadata.ControllerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MinIsr;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.raft.Endpoints;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.MinIsrField;
import dev.seedlog.wire.frame.Dialect;
import dev.seedlog.wire.message.ControllerRegistrationRequest;
import dev.seedlog.wire.message.ControllerRegistrationResponse;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers this controller with the active controller (KIP-919). Retries until the committed metadata contains this
 * process's incarnation id.
 */
public final class ControllerRegistration {

    private static final Logger LOG = LoggerFactory.getLogger(ControllerRegistration.class);
    private static final int TIMEOUT_MS = 30_000;
    private static final long FIRST_RETRY_NANOS = 100_000_000L;
    private static final long LAST_RETRY_NANOS = 60_000_000_000L;

    private final ControllerGateway active;
    private final ControllerRegistrationRequest request;
    private final Timer retry;
    private long retryNanos = FIRST_RETRY_NANOS;
    private boolean wanted;
    private boolean asking;
    private boolean stopped;

    /** Prepares the registration request. Nothing is sent until the first metadata image arrives. */
    public ControllerRegistration(ShardEnv env, ControllerGateway active, NodeConfig config, Endpoints endpoints) {
        this.active = active;
        this.retry = env.timers().create("controller registration", this::ask);
        RandomSource random = env.random().fork("controller incarnation");
        List<ControllerRegistrationRequest.Listener> listeners = new ArrayList<>();
        for (Endpoints.Endpoint endpoint : endpoints.all()) {
            listeners.add(ControllerRegistrationRequest.Listener.builder().name(endpoint.listener())
                    .host(endpoint.address().host()).port(endpoint.address().port())
                    .securityProtocol(config.protocolOf(endpoint.listener()).id()).build());
        }
        List<ControllerRegistrationRequest.Feature> features = new ArrayList<>();
        featuresOf(env).ranges().forEach((name, range) -> features.add(
                ControllerRegistrationRequest.Feature.builder().name(name).minSupportedVersion(range.min())
                        .maxSupportedVersion(range.max()).build()));
        this.request = ControllerRegistrationRequest.builder().controllerId(config.nodeId())
                .incarnationId(new Uuid(random.nextLong(), random.nextLong())).listeners(listeners)
                .features(features).unknownTaggedFields(Extension.fields(minIsrOf(config))).build();
    }

    private static MinIsrField minIsrOf(NodeConfig config) {
        return switch (MinIsr.of(config.config())) {
            case MinIsr.Configured(int value) -> new MinIsrField(value);
            case MinIsr.Unset() -> new MinIsrField(0);
        };
    }

    /** The features that the controller of a node supports. */
    static SupportedFeatures featuresOf(ShardEnv env) {
        return SupportedFeatures.of(Dialect.of(env));
    }

    /** Applies committed metadata. */
    public void onMetadata(MetadataImage image) {
        ControllerImage registered = image.cluster().controllers().get(request.controllerId());
        wanted = image.metadataVersion().hasControllerRegistration() && (registered == null
                || !registered.incarnationId().equals(request.incarnationId()) || isMissingMinIsr(registered, image));
        if (wanted && !retry.armed()) {
            ask();
        }
    }

    /** A Kafka controller or an older release drops the field, which a later active controller then needs. */
    private static boolean isMissingMinIsr(ControllerImage registered, MetadataImage image) {
        return registered.isSeedlog() && registered.minIsr().isEmpty()
                && ClusterMinIsr.of(image.configs()).followsFiles();
    }

    private void ask() {
        if (!wanted || asking || stopped) {
            return;
        }
        asking = true;
        active.submit(NodeRegistrationHandler.REGISTER_CALL, request, TIMEOUT_MS, new Receiver());
    }

    /** Stops retrying. */
    public void stop() {
        stopped = true;
        retry.stop();
    }

    private void failed(ErrorCode error) {
        if (!stopped) {
            LOG.debug("Controller {}: failed to register: {}", request.controllerId(), error);
            retry.startIn(retryNanos);
            retryNanos = Math.min(2 * retryNanos, LAST_RETRY_NANOS);
        }
    }

    /** Handles the response. The committed metadata contains the result as well. */
    private final class Receiver implements Reply<ControllerRegistrationResponse> {
        @Override
        public void respond(ControllerRegistrationResponse response) {
            asking = false;
            if (response.errorCode() == ErrorCode.NONE.code()) {
                retryNanos = FIRST_RETRY_NANOS;
                retry.startIn(LAST_RETRY_NANOS);
            } else {
                failed(ErrorCode.forCode(response.errorCode()));
            }
        }

        @Override
        public void reject(Rejection rejection) {
            asking = false;
            failed(rejection.error());
        }
    }
}
