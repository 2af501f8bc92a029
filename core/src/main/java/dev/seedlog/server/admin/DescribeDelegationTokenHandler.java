package dev.seedlog.server.admin;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.config.Config;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.request.Principal;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DescribeDelegationTokenRequest;
import dev.seedlog.wire.message.DescribeDelegationTokenResponse;
import dev.seedlog.wire.message.DescribeDelegationTokenResponse.DescribedDelegationToken;
import dev.seedlog.wire.message.DescribeDelegationTokenResponse.DescribedDelegationTokenRenewer;
import dev.seedlog.wire.metadata.DelegationTokenRecord;
import dev.seedlog.wire.sasl.DelegationTokenKey;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Handles DescribeDelegationToken, versions 1 to 3 (KIP-48). Returns the tokens for which any of the given users is the
 * owner, the requester or a renewer. A null user list selects all tokens and an empty list selects none, which is why
 * {@code kafka-delegation-tokens --describe} needs {@code --owner-principal}, as it does with Kafka. Version 3 adds the
 * requester to the response.
 */
final class DescribeDelegationTokenHandler {

    private static final short FIRST_VERSION_WITH_REQUESTER = 3;

    private final MetadataView metadata;
    /** Computes the HMACs of tokens; null if delegation tokens are disabled. */
    private final @Nullable DelegationTokenKey key;

    DescribeDelegationTokenHandler(MetadataView metadata, Config config) {
        this.metadata = metadata;
        this.key = DelegationTokenKey.of(config);
    }

    void handle(RequestContext context, DescribeDelegationTokenRequest request) {
        if (!context.client().mayHaveDelegationTokens()) {
            context.respond(DescribeDelegationTokenResponse.ofError(ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED));
        } else if (key == null) {
            context.respond(DescribeDelegationTokenResponse.ofError(ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED));
        } else {
            context.respond(DescribeDelegationTokenResponse.builder().tokens(
                    requested(metadata.image(), request).map(token -> described(token, context.version())).toList())
                    .build());
        }
    }

    /** The tokens that a request selects, regardless of authorization. */
    static Stream<DelegationTokenRecord> requested(MetadataImage image, DescribeDelegationTokenRequest request) {
        Set<String> users = request.owners() == null ? null : new TreeSet<>(request.owners().stream()
                .map(user -> new Principal(user.principalType(), user.principalName()).inAcls()).toList());
        return image.security().tokens().values().stream().filter(token -> users == null || isOfAny(token, users));
    }

    private static boolean isOfAny(DelegationTokenRecord token, Set<String> users) {
        return users.contains(token.owner()) || users.contains(token.requester())
                || token.renewers().stream().anyMatch(users::contains);
    }

    private DescribedDelegationToken described(DelegationTokenRecord token, short version) {
        Principal owner = Principal.parse(token.owner());
        DescribedDelegationToken.Builder described = DescribedDelegationToken.builder();
        if (version >= FIRST_VERSION_WITH_REQUESTER) {
            Principal requester = Principal.parse(token.requester());
            described.tokenRequesterPrincipalType(requester.type()).tokenRequesterPrincipalName(requester.name());
        }
        return described.principalType(owner.type()).principalName(owner.name())
                .issueTimestamp(token.issueTimestamp()).expiryTimestamp(token.expirationTimestamp())
                .maxTimestamp(token.maxTimestamp()).tokenId(token.tokenId())
                .hmac(BufferSlice.of(requireNonNull(key).hmacOf(token.tokenId())))
                .renewers(token.renewers().stream().map(Principal::parse)
                        .map(renewer -> DescribedDelegationTokenRenewer.builder().principalType(renewer.type())
                                .principalName(renewer.name()).build())
                        .toList())
                .build();
    }
}
