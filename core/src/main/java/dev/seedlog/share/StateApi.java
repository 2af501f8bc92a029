package dev.seedlog.share;

import dev.seedlog.base.Uuid;
import dev.seedlog.machine.Command;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.request.RequestReader;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Base class for the five share coordinator APIs. Each request has a group and a list of partitions, and each response
 * has a result for every partition. This class converts both to {@link StateItem}s, so one client and one handler serve
 * all five.
 *
 * @param <Q> the request's type
 * @param <A> the response's type
 */
public abstract class StateApi<Q extends WireMessage, A extends WireMessage> {

    private final Api api;
    private final RequestReader<Q> requestReader;
    private final RequestReader<A> responseReader;
    private final Function<Q, String> groupId;

    StateApi(Api api, RequestReader<Q> requestReader, RequestReader<A> responseReader, Function<Q, String> groupId) {
        this.api = api;
        this.requestReader = requestReader;
        this.responseReader = responseReader;
        this.groupId = groupId;
    }

    public final Api api() {
        return api;
    }

    public final RequestReader<Q> requestReader() {
        return requestReader;
    }

    public final RequestReader<A> responseReader() {
        return responseReader;
    }

    public final String groupId(Q request) {
        return groupId.apply(request);
    }

    /** The coordinator's command for one item of a request. */
    public abstract Command<ShareRecord, ShareState> command(ShareStateMachine machine, SharePartitionKey key,
            StateItem sent);

    public abstract Q request(String groupId, List<StateItem> items);

    public abstract List<StateItem> items(Q request);

    public abstract A response(List<StateItem> results);

    public abstract List<StateItem> results(A response);

    static <T, P> List<StateItem> flatten(List<T> topics, Function<T, List<P>> partitions,
            BiFunction<T, P, StateItem> item) {
        List<StateItem> items = new ArrayList<>();
        for (T topic : topics) {
            partitions.apply(topic).forEach(partition -> items.add(item.apply(topic, partition)));
        }
        return items;
    }

    static <T, P> List<T> byTopic(List<StateItem> items, Function<StateItem, P> partition,
            BiFunction<Uuid, List<P>, T> topic) {
        return TopicPartitionId.byTopic(items, StateItem::id, partition, topic);
    }
}
