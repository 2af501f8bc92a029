package dev.seedlog.server.admin;

import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.request.Principal;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.pipeline.AccessFilter;
import dev.seedlog.server.pipeline.PartialRequest;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.wire.message.CreateDelegationTokenRequest;
import dev.seedlog.wire.message.DescribeDelegationTokenRequest;
import dev.seedlog.wire.message.DescribeDelegationTokenRequest.DescribeDelegationTokenOwner;
import dev.seedlog.wire.message.DescribeDelegationTokenResponse;
import dev.seedlog.wire.metadata.DelegationTokenRecord;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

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
    public static final AccessFilter<DescribeDelegationTokenRequest> DESCRIBE =
            (context, request, access, next, failure) -> describe(context, request, access, next);

    private DelegationTokenFilters() {
    }

    /** Narrows the request to the owners of visible tokens, so that the handler does not compute every token's HMAC. */
    private static void describe(RequestContext context, DescribeDelegationTokenRequest request, ClientAccess access,
            RequestHandler<DescribeDelegationTokenRequest> next) {
        String client = access.principal().inAcls();
        List<DelegationTokenRecord> visible = DescribeDelegationTokenHandler.requested(access.image(), request)
                .filter(token -> isOfClient(client, token) || mayDescribe(access, token)).toList();
        Set<String> visibleIds = new TreeSet<>(visible.stream().map(DelegationTokenRecord::tokenId).toList());
        List<DescribeDelegationTokenOwner> owners = visible.stream().map(token -> Principal.parse(token.owner()))
                .map(owner -> DescribeDelegationTokenOwner.builder().principalType(owner.type())
                        .principalName(owner.name()).build())
                .toList();
        PartialRequest.<DescribeDelegationTokenRequest, DescribeDelegationTokenResponse>handle(context,
                request.toBuilder().owners(owners).build(), next, response -> response.toBuilder().tokens(
                        response.tokens().stream().filter(token -> visibleIds.contains(token.tokenId())).toList())
                        .build());
    }

    private static boolean isOfClient(String client, DelegationTokenRecord token) {
        return client.equals(token.owner()) || client.equals(token.requester()) || token.renewers().contains(client);
    }

    private static boolean mayDescribe(ClientAccess access, DelegationTokenRecord token) {
        return access.has(AclOperation.DESCRIBE, ResourceType.DELEGATION_TOKEN, token.tokenId())
                || access.has(AclOperation.DESCRIBE_TOKENS, ResourceType.USER, token.owner());
    }
}
