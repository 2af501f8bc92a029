package dev.seedlog.server.admin;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.RequestFailures;
import dev.seedlog.forwarding.Envelope;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.request.ForwardedRequest;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestLane;
import dev.seedlog.request.RequestScheduler;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.pipeline.RequestPipeline;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.EnvelopeRequest;
import dev.seedlog.wire.message.EnvelopeResponse;
import dev.seedlog.wire.message.RequestHeader;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles Envelope, version 0 (KIP-590), which wraps a client request that a broker forwards to the controller. The
 * inner request is handled as if the client had sent it directly, so the client's ACLs and quotas apply. The
 * request also waits for event loop time as that client's request, although a node sent it.
 *
 * <p>Only the active controller is sure to know all committed ACLs. Standby controllers therefore reject the envelope
 * before authorizing the inner request, and the broker retries.
 */
public final class EnvelopeHandler {

    private final ApiTable apis;
    private final BooleanSupplier isActive;
    private final RequestPipeline pipeline;
    private final RequestScheduler scheduler;

    /**
     * @param apis the APIs that brokers may forward, with all states
     * @param isActive whether this node is the active controller
     */
    public EnvelopeHandler(ApiTable apis, BooleanSupplier isActive, RequestFailures failures,
            RequestScheduler scheduler) {
        this.scheduler = scheduler;
        this.apis = apis;
        this.isActive = isActive;
        this.pipeline = new RequestPipeline(apis, failures);
    }

    /** Handles a forwarded request. */
    public void handle(RequestContext context, EnvelopeRequest envelope) {
        if (!isActive.getAsBoolean()) {
            context.respond(EnvelopeResponse.ofError(ErrorCode.NOT_CONTROLLER));
            return;
        }
        BufferSlice request = envelope.requestData();
        ClientInfo client;
        RequestHeader header;
        try {
            header = header(request);
        } catch (WireFormatException e) {
            context.respond(EnvelopeResponse.ofError(ErrorCode.INVALID_REQUEST));
            return;
        }
        try {
            client = Envelope.clientOf(envelope, context.client());
        } catch (WireFormatException e) {
            context.respond(EnvelopeResponse.ofError(ErrorCode.PRINCIPAL_DESERIALIZATION_FAILURE));
            return;
        }
        BufferSlice copy = BufferSlice.of(request.toByteArray());
        context.hold(copy.lengthBytes());
        RequestScheduler.Task task = () -> {
            context.resume(() -> serve(context, client, header, copy));
            return copy.lengthBytes();
        };
        RequestLane lane = RequestLane.ofForwarded(client.user());
        scheduler.enqueue(lane, task);
        context.whenAbandoned(() -> scheduler.cancel(lane, task));
    }

    private void serve(RequestContext context, ClientInfo client, RequestHeader header, BufferSlice request) {
        if (!isActive.getAsBoolean()) {
            context.respond(EnvelopeResponse.ofError(ErrorCode.NOT_CONTROLLER));
            return;
        }
        ForwardedRequest origin = ForwardedRequest.of(context, client, new ForwardedRequest.Sender() {
            @Override
            public void onResponse(@Nullable WireMessage response) {
                context.respond(EnvelopeResponse.builder().responseData(
                        Envelope.encode(header, requireNonNull(Api.forId(header.requestApiKey())),
                                requireNonNull(response)))
                        .build());
            }

            @Override
            public void onDisconnect(CloseReason why) {
                context.respond(EnvelopeResponse.ofError(ErrorCode.INVALID_REQUEST));
            }
        });
        context.whenAbandoned(origin::abandon);
        pipeline.serve(origin, request.buffer(), request.offset(), request.lengthBytes());
    }

    private RequestHeader header(BufferSlice request) {
        WireReader in = new WireReader().wrap(request);
        Api api = Api.forId(in.readInt16("RequestHeader.requestApiKey"));
        short version = in.readInt16("RequestHeader.requestApiVersion");
        if (api == null || apis.find(api) == null || !requireNonNull(apis.find(api)).definition().serves(version)) {
            throw in.malformed("EnvelopeRequest.requestData", "the request cannot be forwarded");
        }
        return RequestHeader.read(in.wrap(request), api.requestHeaderVersion(version));
    }
}
