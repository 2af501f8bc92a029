package dev.seedlog.server.service;

import dev.seedlog.request.RequestContext;
import dev.seedlog.request.SaslAuthenticator;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.quota.QuotaClass;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslAuthenticateResponse;
import dev.seedlog.wire.message.SaslHandshakeRequest;
import dev.seedlog.wire.message.SaslHandshakeResponse;

/**
 * Handles SaslHandshake, versions 0 and 1, and SaslAuthenticate, versions 0 to 2. As in Kafka, every listener serves
 * these APIs, and a listener without SASL returns ILLEGAL_SASL_STATE. A client that uses SaslHandshake version 0 sends
 * its SASL messages without request headers. SaslAuthenticate version 1 adds the session lifetime (KIP-368).
 */
public final class SaslHandlers {

    private SaslHandlers() {
    }

    /** Adds the rows, which every listener and every shard has. */
    public static void register(ApiTable apis) {
        apis.serve(Api.SASL_HANDSHAKE, SaslHandshakeRequest::read)
                .ownedByAnyShard()
                .needsNoPermission()
                .countsAs(QuotaClass.EXEMPT)
                .failsWith((request, version, error) -> SaslHandshakeResponse.ofError(error))
                .handledBy(SaslHandlers::handshake);
        apis.serve(Api.SASL_AUTHENTICATE, SaslAuthenticateRequest::read)
                .ownedByAnyShard()
                .needsNoPermission()
                .countsAs(QuotaClass.EXEMPT)
                .failsWith((request, version, error) -> authenticateFailure(error))
                .handledBy(SaslHandlers::authenticate);
    }

    private static void handshake(RequestContext context, SaslHandshakeRequest request) {
        SaslAuthenticator authentication = context.connection().authentication();
        if (authentication == null) {
            context.respond(SaslHandshakeResponse.ofError(ErrorCode.ILLEGAL_SASL_STATE));
        } else {
            authentication.handshake(context, request);
        }
    }

    private static void authenticate(RequestContext context, SaslAuthenticateRequest request) {
        SaslAuthenticator authentication = context.connection().authentication();
        if (authentication == null) {
            context.respond(authenticateFailure(ErrorCode.ILLEGAL_SASL_STATE));
        } else {
            authentication.authenticate(context, request);
        }
    }

    private static SaslAuthenticateResponse authenticateFailure(ErrorCode error) {
        return SaslAuthenticateResponse.builder().errorCode(error.code())
                .errorMessage("this connection does not use SASL authentication").build();
    }
}
