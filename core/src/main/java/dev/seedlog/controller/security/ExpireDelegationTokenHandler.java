package dev.seedlog.controller.security;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.DelegationTokens;
import dev.seedlog.controller.call.SimpleControllerCall;
import dev.seedlog.machine.Decision;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.ExpireDelegationTokenRequest;
import dev.seedlog.wire.message.ExpireDelegationTokenResponse;
import dev.seedlog.wire.metadata.DelegationTokenRecord;
import dev.seedlog.wire.metadata.RemoveDelegationTokenRecord;
import java.util.List;

/**
 * Handles ExpireDelegationToken, versions 1 to 2 (KIP-48): changes the expiration of a token. A negative period removes
 * the token immediately, even if it has expired.
 */
public final class ExpireDelegationTokenHandler {

    private static final long NO_TIME = -1;

    /** The request as nodes send it to the active controller. */
    public static final ControllerCall<ExpireDelegationTokenRequest, ExpireDelegationTokenResponse> CALL =
            new SimpleControllerCall<>(Api.EXPIRE_DELEGATION_TOKEN, ExpireDelegationTokenHandler::read,
                    ExpireDelegationTokenResponse::read,
                    (call, request) -> new ExpireDelegationTokenHandler(call.controller().image(),
                            call.controller().delegationTokens())
                            .decide(request, "User:" + call.user(), call.at().epochMillis()),
                    rejection -> ExpireDelegationTokenResponse.builder().errorCode(rejection.error().code())
                            .expiryTimestampMs(NO_TIME).build(),
                    ExpireDelegationTokenResponse::errorCode);

    private final MetadataImage image;
    private final DelegationTokens tokens;

    ExpireDelegationTokenHandler(MetadataImage image, DelegationTokens tokens) {
        this.image = image;
        this.tokens = tokens;
    }

    Decision<MetadataRecord, ExpireDelegationTokenResponse> decide(ExpireDelegationTokenRequest request,
            String principal, long nowMillis) {
        DelegationTokenRecord token = tokens.find(image, request.hmac().toByteArray());
        DelegationTokens.requireRenewer(token, principal);
        if (request.expiryTimePeriodMs() < 0) {
            return changed(RemoveDelegationTokenRecord.builder().tokenId(token.tokenId()).build(), nowMillis);
        }
        DelegationTokens.requireValid(token, nowMillis);
        long expires = Math.min(token.maxTimestamp(), DelegationTokens.after(nowMillis, request.expiryTimePeriodMs()));
        return changed(token.toBuilder().expirationTimestamp(expires).build(), expires);
    }

    private static Decision<MetadataRecord, ExpireDelegationTokenResponse> changed(WireMessage record, long expires) {
        return Decision.atomic(List.of(MetadataRecord.of(record)),
                ExpireDelegationTokenResponse.builder().expiryTimestampMs(expires).build());
    }

    /**
     * Reads a request and copies its bytes, because it may wait for the controller for several event loop iterations.
     */
    private static ExpireDelegationTokenRequest read(WireReader in, short version) {
        ExpireDelegationTokenRequest request = ExpireDelegationTokenRequest.read(in, version);
        return request.toBuilder().hmac(BufferSlice.of(request.hmac().toByteArray())).build();
    }
}
