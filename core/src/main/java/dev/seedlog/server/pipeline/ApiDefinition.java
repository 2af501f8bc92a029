package dev.seedlog.server.pipeline;

import dev.seedlog.request.RequestReader;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;

/**
 * Describes how an API's requests are decoded, routed, authorized and throttled. Unlike the API's handler, a definition
 * is stateless and shared by all shards.
 *
 * @param api the API
 * @param lowestVersion the lowest supported version
 * @param highestVersion the highest supported version
 * @param reader reads requests
 * @param owner the shards that handle a request
 * @param access the permissions that the client needs
 * @param quota the quota that requests count towards
 * @param failure creates the response for a failed request
 * @param <Q> the request's type
 */
public record ApiDefinition<Q extends WireMessage>(Api api, short lowestVersion, short highestVersion,
        RequestReader<Q> reader, RequestOwner<Q> owner,
        AccessRules<Q> access, ApiQuota<Q> quota,
        FailureResponse<Q> failure) {

    /** Whether a version is supported. */
    public boolean serves(short version) {
        return version >= lowestVersion && version <= highestVersion;
    }

    /** This API without higher versions. */
    ApiDefinition<Q> upTo(short version) {
        return version >= highestVersion ? this
                : new ApiDefinition<>(api, lowestVersion, version, reader, owner, access, quota, failure);
    }

    /** Whether a broker passes requests on to the active controller. */
    public boolean isForwarded() {
        return owner instanceof RequestOwner.OnControlLoop<Q> first && first.isForwarded();
    }

    /** Whether every shard has a handler. Otherwise, only the control loop has a handler. */
    public boolean isOnEveryShard() {
        return !(owner instanceof RequestOwner.OnControlLoop);
    }
}
