package dev.seedlog.controller.security;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.DelegationTokens;
import dev.seedlog.controller.call.SimpleControllerCall;
import dev.seedlog.machine.Decision;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.RenewDelegationTokenRequest;
import dev.seedlog.wire.message.RenewDelegationTokenResponse;
import dev.seedlog.wire.metadata.DelegationTokenRecord;
import java.util.List;

/** Handles RenewDelegationToken, versions 1 to 2 (KIP-48). A token cannot be renewed beyond its maximum lifetime. */
public final class RenewDelegationTokenHandler {

    private static final long NO_TIME = -1;

    /** The request as nodes send it to the active controller. */
    public static final ControllerCall<RenewDelegationTokenRequest, RenewDelegationTokenResponse> CALL =
            new SimpleControllerCall<>(Api.RENEW_DELEGATION_TOKEN, RenewDelegationTokenHandler::read,
                    RenewDelegationTokenResponse::read,
                    (call, request) -> new RenewDelegationTokenHandler(call.controller().image(),
                            call.controller().delegationTokens())
                            .decide(request, "User:" + call.user(), call.at().epochMillis()),
                    rejection -> RenewDelegationTokenResponse.builder().errorCode(rejection.error().code())
                            .expiryTimestampMs(NO_TIME).build(),
                    RenewDelegationTokenResponse::errorCode);

    private final MetadataImage image;
    private final DelegationTokens tokens;

    RenewDelegationTokenHandler(MetadataImage image, DelegationTokens tokens) {
        this.image = image;
        this.tokens = tokens;
    }

    Decision<MetadataRecord, RenewDelegationTokenResponse> decide(RenewDelegationTokenRequest request,
            String principal, long nowMillis) {
        DelegationTokenRecord token = tokens.find(image, request.hmac().toByteArray());
        DelegationTokens.requireValid(token, nowMillis);
        DelegationTokens.requireRenewer(token, principal);
        long longestMs = tokens.settings().expiryTimeMs();
        long periodMs = request.renewPeriodMs() > 0 ? Math.min(request.renewPeriodMs(), longestMs) : longestMs;
        long expires = Math.min(token.maxTimestamp(), DelegationTokens.after(nowMillis, periodMs));
        return Decision.atomic(List.of(MetadataRecord.of(token.toBuilder().expirationTimestamp(expires).build())),
                RenewDelegationTokenResponse.builder().expiryTimestampMs(expires).build());
    }

    /**
     * Reads a request and copies its bytes, because it may wait for the controller for several event loop iterations.
     */
    private static RenewDelegationTokenRequest read(WireReader in, short version) {
        RenewDelegationTokenRequest request = RenewDelegationTokenRequest.read(in, version);
        return request.toBuilder().hmac(BufferSlice.of(request.hmac().toByteArray())).build();
    }
}
