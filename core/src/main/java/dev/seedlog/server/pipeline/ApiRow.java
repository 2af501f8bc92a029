package dev.seedlog.server.pipeline;

import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.request.RequestReader;
import dev.seedlog.server.quota.QuotaClass;
import dev.seedlog.server.security.Permission;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A builder that registers one API in an {@code ApiTable}. By default, all stable versions are supported, the first
 * shard handles the requests, requests count towards the request time quota, and a failed request closes the
 * connection. Authorization has no default: the caller must either declare the required permissions or call
 * {@link #needsNoPermission}.
 *
 * @param <Q> the request's type
 */
public final class ApiRow<Q extends WireMessage> {

    private final BiConsumer<ApiDefinition<Q>, RequestHandler<Q>> onComplete;
    private final Api api;
    private final RequestReader<Q> reader;
    private final List<Permission<Q>> permissions = new ArrayList<>(1);
    private final List<AccessFilter<Q>> filters = new ArrayList<>(0);
    private boolean isOpen;
    private short lowestVersion;
    private short highestVersion;
    private RequestOwner<Q> owner = new RequestOwner.OnControlLoop<>(false);
    private QuotaClass quota = QuotaClass.REQUEST_TIME;
    private BiPredicate<ClientInfo, Q> exempt = (client, request) -> false;
    private FailureResponse<Q> failure = (request, version, error) -> null;

    /**
     * Starts a row.
     *
     * @param onComplete receives the row when it has a handler
     */
    ApiRow(Api api, RequestReader<Q> reader, BiConsumer<ApiDefinition<Q>, RequestHandler<Q>> onComplete) {
        this.onComplete = onComplete;
        this.api = api;
        this.reader = reader;
        this.lowestVersion = api.lowestVersion();
        this.highestVersion = api.highestVersion();
    }

    /** Sets the supported versions. */
    public ApiRow<Q> versions(int lowest, int highest) {
        lowestVersion = (short) lowest;
        highestVersion = (short) highest;
        return this;
    }

    /** The active controller decides requests, so clients are offered only versions that it has. */
    public ApiRow<Q> forwarded() {
        owner = new RequestOwner.OnControlLoop<>(true);
        return this;
    }

    /** The shard of the client's connection handles requests. */
    public ApiRow<Q> ownedByAnyShard() {
        owner = new RequestOwner.AnyShard<>();
        return this;
    }

    /** The shard of the group's coordinator handles requests. */
    public ApiRow<Q> ownedByCoordinatorOf(Function<Q, String> groupId) {
        return ownedByShard((request, shards) -> shards.ofGroup(groupId.apply(request)));
    }

    /** One shard handles requests. */
    public ApiRow<Q> ownedByShard(RequestOwner.ShardResolver<Q> resolver) {
        owner = new RequestOwner.OneShard<>(resolver);
        return this;
    }

    /** The shards that own parts of a request handle them. */
    public ApiRow<Q> ownedByShards(Splitter<Q, ?> splitter) {
        owner = new RequestOwner.SeveralShards<>(splitter);
        return this;
    }

    /**
     * Requires a permission on the cluster, or on each resource of this type in the request. Resources without
     * permission get an error of their own: with the splitter of the API, or with {@link #filteredBy}.
     */
    public ApiRow<Q> needs(AclOperation operation, ResourceType type) {
        permissions.add(new Permission<>(operation, type,
                type == ResourceType.CLUSTER ? request -> Permission.CLUSTER_NAME : null, false));
        return this;
    }

    /** Every client may send requests, as in Kafka. */
    public ApiRow<Q> needsNoPermission() {
        isOpen = true;
        return this;
    }

    /** The nodes of the cluster do not need the last permission. */
    public ApiRow<Q> exceptNodes() {
        Permission<Q> last = permissions.removeLast();
        permissions.add(new Permission<>(last.operation(), last.resourceType(), last.resourceName(), true));
        return this;
    }

    /** Checks single resources of requests. The first filter is the last one before the handler. */
    public ApiRow<Q> filteredBy(AccessFilter<Q> filter) {
        filters.add(filter);
        return this;
    }

    /**
     * Requires a permission on one resource.
     *
     * @param name returns the name of the resource, or null if the request does not need the permission
     */
    public ApiRow<Q> needs(AclOperation operation, ResourceType type, Function<Q, @Nullable String> name) {
        permissions.add(new Permission<>(operation, type, name, false));
        return this;
    }

    /** Sets the quota that requests count towards. */
    public ApiRow<Q> countsAs(QuotaClass counted) {
        quota = counted;
        return this;
    }

    /** Exempts requests of other nodes from quotas. */
    public ApiRow<Q> exemptsFromQuotas(Predicate<Q> ofOtherNode) {
        exempt = (client, request) -> ofOtherNode.test(request);
        return this;
    }

    /** Exempts requests of other nodes from quotas, but only on this listener. */
    public ApiRow<Q> exemptsFromQuotasOn(String listenerName, Predicate<Q> ofOtherNode) {
        exempt = (client, request) -> ofOtherNode.test(request) && client.listenerName().equals(listenerName);
        return this;
    }

    /** Sets the response for a failed request. */
    public ApiRow<Q> failsWith(FailureResponse<Q> response) {
        failure = response;
        return this;
    }

    /** Sets the response for a failed request, if all versions of it have a top-level error code. */
    public ApiRow<Q> failsWithErrorCode(Function<ErrorCode, WireMessage> response) {
        return failsWith((request, version, error) -> response.apply(error));
    }

    /**
     * Sets the handler and completes the row.
     *
     * @throws IllegalStateException if the row says nothing about permissions
     */
    public void handledBy(RequestHandler<Q> handler) {
        if (!isOpen && permissions.isEmpty() && filters.isEmpty()) {
            throw new IllegalStateException("The row of " + api + " names no permission; call needs, filteredBy or"
                    + " needsNoPermission");
        }
        onComplete.accept(new ApiDefinition<>(api, lowestVersion, highestVersion, reader, owner,
                new AccessRules<>(List.copyOf(permissions), List.copyOf(filters)), new ApiQuota<>(quota, exempt),
                failure), handler);
    }
}
