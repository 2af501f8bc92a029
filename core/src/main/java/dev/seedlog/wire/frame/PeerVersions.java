package dev.seedlog.wire.frame;

import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ApiVersionsResponse;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/** The version range that a node supports for each API. Immutable. */
public final class PeerVersions {
    /** The versions of this release. */
    public static final PeerVersions CURRENT = upTo(Api::highestVersion);
    /** The versions of the oldest possible peer, for the requests that nodes send or forward. */
    public static final PeerVersions KAFKA_3_9 = upTo(PeerVersions::highestOfKafka39);

    private final Map<Api, ApiVersionsResponse.ApiVersion> ranges = new EnumMap<>(Api.class);

    /** Takes the list of an ApiVersions response. Unknown APIs are ignored. */
    PeerVersions(List<ApiVersionsResponse.ApiVersion> served) {
        for (ApiVersionsResponse.ApiVersion range : served) {
            Api api = Api.forId(range.apiKey());
            if (api != null) {
                ranges.put(api, range);
            }
        }
    }

    private static PeerVersions upTo(ToIntFunction<Api> highest) {
        return new PeerVersions(Arrays.stream(Api.values())
                .map(api -> ApiVersionsResponse.ApiVersion.builder().apiKey(api.id()).minVersion(api.lowestVersion())
                        .maxVersion((short) highest.applyAsInt(api)).build())
                .toList());
    }

    /** It also lists versions that are still the highest, so that newer definitions do not exclude old peers. */
    private static int highestOfKafka39(Api api) {
        return switch (api) {
            case FETCH -> 17;
            case LIST_OFFSETS -> 9;
            case CREATE_TOPICS -> 7;
            case ADD_PARTITIONS_TO_TXN -> 5;
            case API_VERSIONS, BROKER_REGISTRATION -> 4;
            case ALTER_PARTITION -> 3;
            case VOTE, BEGIN_QUORUM_EPOCH, END_QUORUM_EPOCH, FETCH_SNAPSHOT -> 1;
            case BROKER_HEARTBEAT, WRITE_TXN_MARKERS, DESCRIBE_CLUSTER, UPDATE_FEATURES -> 1;
            case ADD_RAFT_VOTER, REMOVE_RAFT_VOTER, UPDATE_RAFT_VOTER, CONTROLLER_REGISTRATION, ENVELOPE -> 0;
            case ALLOCATE_PRODUCER_IDS, ASSIGN_REPLICAS_TO_DIRS, ALTER_PARTITION_REASSIGNMENTS -> 0;
            case UNREGISTER_CONTROLLER -> -1;
            default -> api.highestVersion();
        };
    }

    /** The lowest version of an API; 0 if it is not served. */
    public short lowest(Api api) {
        ApiVersionsResponse.ApiVersion range = ranges.get(api);
        return range == null ? 0 : range.minVersion();
    }

    /** The highest version of an API; -1 if it is not served. */
    public short highest(Api api) {
        ApiVersionsResponse.ApiVersion range = ranges.get(api);
        return range == null ? -1 : range.maxVersion();
    }

    public boolean serves(Api api, short version) {
        return version >= lowest(api) && version <= highest(api);
    }
}
