package dev.seedlog.controller.security;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.DelegationTokens;
import dev.seedlog.controller.call.RandomUuids;
import dev.seedlog.controller.call.SimpleControllerCall;
import dev.seedlog.env.RandomSource;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.CreateDelegationTokenRequest;
import dev.seedlog.wire.message.CreateDelegationTokenRequest.CreatableRenewers;
import dev.seedlog.wire.message.CreateDelegationTokenResponse;
import dev.seedlog.wire.metadata.DelegationTokenRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * Handles CreateDelegationToken, versions 1 to 3 (KIP-48). Since version 3, the owner can be a different user from the
 * requester (KIP-373).
 */
public final class CreateDelegationTokenHandler {

    private static final long NO_TIME = -1;
    private static final short FIRST_VERSION_WITH_REQUESTER = 3;

    /** The request as nodes send it to the active controller. */
    public static final ControllerCall<CreateDelegationTokenRequest, CreateDelegationTokenResponse> CALL =
            new SimpleControllerCall<>(Api.CREATE_DELEGATION_TOKEN, CreateDelegationTokenRequest::read,
                    CreateDelegationTokenHandler::read,
                    (call, request) -> new CreateDelegationTokenHandler(call.controller().image(),
                            call.controller().delegationTokens(), call.controller().random())
                            .decide(request, call.version(), call.user(), call.at().epochMillis()),
                    rejection -> CreateDelegationTokenResponse.builder().errorCode(rejection.error().code())
                            .issueTimestampMs(NO_TIME).expiryTimestampMs(NO_TIME).maxTimestampMs(NO_TIME).build(),
                    CreateDelegationTokenResponse::errorCode);

    private static final String USER = "User";

    private final MetadataImage image;
    private final DelegationTokens tokens;
    private final RandomSource random;

    CreateDelegationTokenHandler(MetadataImage image, DelegationTokens tokens, RandomSource random) {
        this.image = image;
        this.tokens = tokens;
        this.random = random;
    }

    Decision<MetadataRecord, CreateDelegationTokenResponse> decide(CreateDelegationTokenRequest request, short version,
            String client, long nowMillis) {
        tokens.requireEnabled(image);
        boolean isForClient = request.ownerPrincipalName() == null || request.ownerPrincipalName().isEmpty();
        String ownerType = isForClient ? USER : request.ownerPrincipalType();
        String owner = isForClient ? client : request.ownerPrincipalName();
        if (ownerType == null) {
            throw new RejectedException(Rejection.of(ErrorCode.INVALID_PRINCIPAL_TYPE));
        }
        // No token lives longer than delegation.token.max.lifetime.ms.
        long longestMs = tokens.settings().maxLifetimeMs();
        long maxTimestamp = DelegationTokens.after(nowMillis,
                request.maxLifetimeMs() > 0 ? Math.min(request.maxLifetimeMs(), longestMs) : longestMs);
        // Without a renewal, the token expires after delegation.token.expiry.time.ms.
        DelegationTokenRecord token = DelegationTokenRecord.builder().tokenId(RandomUuids.generate(random).toString())
                .owner(ownerType + ":" + owner).requester(USER + ":" + client).renewers(renewers(request))
                .issueTimestamp(nowMillis).maxTimestamp(maxTimestamp).expirationTimestamp(Math.min(maxTimestamp,
                        DelegationTokens.after(nowMillis, tokens.settings().expiryTimeMs())))
                .build();
        CreateDelegationTokenResponse.Builder response = CreateDelegationTokenResponse.builder();
        if (version >= FIRST_VERSION_WITH_REQUESTER) {
            response.tokenRequesterPrincipalType(USER).tokenRequesterPrincipalName(client);
        }
        return Decision.atomic(List.of(MetadataRecord.of(token)),
                response.principalType(ownerType).principalName(requireNonNull(owner))
                        .issueTimestampMs(nowMillis).expiryTimestampMs(token.expirationTimestamp())
                        .maxTimestampMs(maxTimestamp).tokenId(token.tokenId())
                        .hmac(BufferSlice.of(requireNonNull(tokens.settings().key()).hmacOf(token.tokenId()))).build());
    }

    private static List<String> renewers(CreateDelegationTokenRequest request) {
        List<String> renewers = new ArrayList<>(request.renewers().size());
        for (CreatableRenewers renewer : request.renewers()) {
            if (!renewer.principalType().equals(USER)) {
                throw new RejectedException(Rejection.of(ErrorCode.INVALID_PRINCIPAL_TYPE));
            }
            renewers.add(USER + ":" + renewer.principalName());
        }
        return renewers;
    }

    /** Reads a response and copies its bytes, because it is sent to the client in a later event loop iteration. */
    private static CreateDelegationTokenResponse read(WireReader in, short version) {
        CreateDelegationTokenResponse response = CreateDelegationTokenResponse.read(in, version);
        return response.toBuilder().hmac(BufferSlice.of(response.hmac().toByteArray())).build();
    }
}
