package dev.seedlog.sim.rule;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.RequestHeader;
import java.util.List;
import java.util.Objects;

/**
 * A decoded client request.
 *
 * @param brokerId the broker that received the request
 * @param topics the cluster's topics when the request arrived
 * @param fetched for Fetch and ShareFetch, all partitions in the session, including the ones that the request omits
 */
public record InterceptedRequest(int brokerId, Api api, RequestHeader header, WireMessage body, TopicsImage topics,
        List<Fetched> fetched) {

    /** A partition as a fetch request names it: with a topic name, or else with a topic id. */
    public record Fetched(String topic, Uuid topicId, int partition) {
    }

    /** The client id, which may be empty. */
    public String clientId() {
        return Objects.requireNonNullElse(header.clientId(), "");
    }

    short version() {
        return header.requestApiVersion();
    }

    boolean expectsResponse() {
        return !(body instanceof ProduceRequest produce && produce.acks() == 0);
    }
}
