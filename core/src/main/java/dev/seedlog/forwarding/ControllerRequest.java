package dev.seedlog.forwarding;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.security.AclsImage;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireEncodingException;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.frame.Dialect;
import dev.seedlog.wire.frame.PeerChannel;
import dev.seedlog.wire.message.EnvelopeResponse;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The content of a request in a {@link ControllerChannel}. Passes the request to a local controller, and decodes the
 * response from a controller on another node.
 *
 * @param acls the ACLs with which this node authorized the client
 * @param topicIds the topic ids by name with which this node authorized the client
 * @param <Q> the request
 * @param <A> the response
 */
record ControllerRequest<Q extends WireMessage, A extends WireMessage>(ControllerCall<Q, A> call, short version,
        Q message, AclsImage acls, Map<String, Uuid> topicIds) {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerRequest.class);
    private static final Set<Api> POLICY_APIS =
            EnumSet.of(Api.CREATE_TOPICS, Api.ALTER_CONFIGS, Api.INCREMENTAL_ALTER_CONFIGS);

    ControllerRequest(ControllerCall<Q, A> call, short version, Q message, MetadataImage image) {
        this(call, version, message, image.security().acls(), image.topics().idByName());
    }

    /** Whether the request comes from a client, and is therefore sent in an Envelope. */
    boolean isForwarded() {
        return call.client() != null;
    }

    boolean mayWaitForPolicy() {
        return isForwarded() && POLICY_APIS.contains(call.api());
    }

    boolean isAuthorizationOutdated(MetadataImage image) {
        return isForwarded() && (acls != image.security().acls() || !topicIds.equals(image.topics().idByName()));
    }

    void submitTo(ControllerGateway controller, Dialect dialect, long timeoutMs, Reply<A> reply) {
        controller.submit(call, version, dialect.filter(message, version, call.requests()::read), timeoutMs, reply);
    }

    void reportEncodingFailure(WireEncodingException failure) {
        RequestContext client = call.client();
        if (client == null) {
            LOG.error("Failed to encode the {} request (version {}) for the controller", call.api(), version, failure);
        } else {
            client.fail(failure);
        }
    }

    /** The client negotiated its version under another controller, and negotiates again on reconnecting (KIP-590). */
    void reportUnsupportedVersion() {
        RequestContext client = call.client();
        if (client != null) {
            client.connection()
                    .reject("the active controller does not support version " + version + " of " + client.api());
        }
    }

    /** Decodes a response for {@code reply}. An Envelope error or {@code NOT_CONTROLLER} becomes a rejection. */
    void decodeResponse(PeerChannel channel, WireReader body, short responseVersion, Reply<A> reply) {
        if (!isForwarded()) {
            decodeBody(channel, body, responseVersion, reply);
            return;
        }
        EnvelopeResponse envelope = EnvelopeResponse.read(body, responseVersion);
        if (envelope.responseData() == null) {
            channel.onResult(envelope);
            reply.reject(Rejection.of(ErrorCode.forCode(envelope.errorCode())));
        } else {
            decodeBody(channel, Envelope.bodyOf(envelope.responseData(), call.api(), version), version, reply);
        }
    }

    /** A malformed response fails only its own request, because later responses have their own frames. */
    private void decodeBody(PeerChannel channel, WireReader body, short bodyVersion, Reply<A> reply) {
        A response;
        try {
            response = call.responses().read(body, bodyVersion);
            body.requireEnd(call.api().toString());
        } catch (WireFormatException e) {
            LOG.warn("Failed to decode the controller's {} response (version {}): {}", call.api(), bodyVersion,
                    e.getMessage());
            reply.reject(Rejection.of(ErrorCode.UNKNOWN_SERVER_ERROR));
            return;
        }
        ErrorCode error = ErrorCode.forCode(call.error(response));
        // The other errors of a forwarded request depend on what the client has asked for.
        channel.onResult(isForwarded() && error != ErrorCode.NOT_CONTROLLER ? ErrorCode.NONE : error);
        if (error == ErrorCode.NOT_CONTROLLER) {
            reply.reject(Rejection.of(ErrorCode.NOT_CONTROLLER));
        } else {
            reply.respond(response);
        }
    }
}
