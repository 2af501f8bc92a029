package dev.seedlog.server.admin;

import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.request.Principal;
import dev.seedlog.server.pipeline.AccessFilter;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.server.service.ResponseFilter;
import dev.seedlog.wire.message.CreateDelegationTokenRequest;
import dev.seedlog.wire.message.DescribeDelegationTokenRequest;
import dev.seedlog.wire.message.DescribeDelegationTokenResponse;
import dev.seedlog.wire.message.DescribeDelegationTokenResponse.DescribedDelegationToken;

/** Authorization filters for the delegation token APIs (KIP-48, KIP-373). */
public final class DelegationTokenFilters {

    /** CREATE_TOKENS on the owner, unless that is the client itself. */
    public static final AccessFilter<CreateDelegationTokenRequest> CREATE =
            (context, request, access, next, failure) -> {
                Principal client = access.principal();
                String name = request.ownerPrincipalName();
                Principal owner = name == null || name.isEmpty() ? client
                        : new Principal(String.valueOf(request.ownerPrincipalType()), name);
                boolean isForClient = owner.inAcls().equals(client.inAcls());
                if (isForClient || !context.client().mayHaveDelegationTokens()
                        || access.allows(AclOperation.CREATE_TOKENS, ResourceType.USER, owner.inAcls())) {
                    next.handle(context, request);
                } else {
                    context.respond(failure.of(request, context.version(), ResourceType.USER.denied()));
                }
            };

    /** DESCRIBE on each token, or DESCRIBE_TOKENS on its owner. Owners, requesters and renewers need neither. */
    public static final ResponseFilter<DescribeDelegationTokenRequest, DescribeDelegationTokenResponse> DESCRIBE =
            (access, response) -> response.toBuilder().tokens(response.tokens().stream()
                    .filter(token -> isOfClient(access.principal(), token) || mayDescribe(access, token)).toList())
                    .build();

    private DelegationTokenFilters() {
    }

    private static boolean isOfClient(Principal client, DescribedDelegationToken token) {
        return is(client, token.principalType(), token.principalName())
                || is(client, token.tokenRequesterPrincipalType(), token.tokenRequesterPrincipalName())
                || token.renewers().stream().anyMatch(each -> is(client, each.principalType(), each.principalName()));
    }

    private static boolean is(Principal client, String type, String name) {
        return client.type().equals(type) && client.name().equals(name);
    }

    private static boolean mayDescribe(ClientAccess access, DescribedDelegationToken token) {
        return access.has(AclOperation.DESCRIBE, ResourceType.DELEGATION_TOKEN, token.tokenId())
                || access.has(AclOperation.DESCRIBE_TOKENS, ResourceType.USER,
                        new Principal(token.principalType(), token.principalName()).inAcls());
    }
}
