package dev.seedlog.node;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.forwarding.BrokerRequests;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.ReplicaLogEnd;
import dev.seedlog.replica.PeerLogs;
import dev.seedlog.replica.PeerLogs.Leaderless;
import dev.seedlog.server.partition.ListOffsetsHandler;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ListOffsetsRequest;
import dev.seedlog.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import dev.seedlog.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import dev.seedlog.wire.message.ListOffsetsResponse;
import dev.seedlog.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the log ends of another broker with requests that Kafka serves from any replica, for the debugging id.
 *
 * <p>ListOffsets returns the end offset, but not the leader epoch of the last record. The epoch of the highest
 * timestamp is only a lower bound, because producers choose the timestamps. A fetch beyond the end returns where a
 * given epoch ends (KIP-595). So a binary search finds the first epoch that reaches the end offset.
 */
final class LogEndQuery {
    private static final long TIMEOUT_MS = 10_000;
    /** The first version with {@link ListOffsetsHandler#MAX_TIMESTAMP}, of Kafka 3.0. */
    private static final short LIST_VERSION = 7;
    /** The first version with the diverging epoch. */
    private static final short FETCH_VERSION = 12;

    private final BrokerRequests brokers;
    private final int brokerId;
    private final Consumer<Map<Leaderless, ReplicaLogEnd>> done;
    private final Map<Leaderless, ReplicaLogEnd> found = new LinkedHashMap<>();
    private Map<TopicPartition, Search> open = new TreeMap<>();

    /** The knowledge of one log. The epoch of its last record is between the bounds, inclusive. */
    private record Search(Leaderless partition, int minEpoch, int maxEpoch, long endOffset, long highWatermark) {
        int middleEpoch() {
            return minEpoch + (maxEpoch - minEpoch) / 2;
        }

        Search between(int min, int max) {
            return new Search(partition, min, max, endOffset, highWatermark);
        }

        Search withOffsets(long end, long committed) {
            return new Search(partition, minEpoch, maxEpoch, end, Math.max(highWatermark, committed));
        }

        /** Applies the response to a fetch with the middle epoch. Returns null after a failure. */
        @Nullable Search after(FetchResponse.PartitionData response) {
            return switch (ErrorCode.forCode(response.errorCode())) {
                case NONE -> (response.divergingEpoch().endOffset() < endOffset ? between(middleEpoch() + 1, maxEpoch)
                        : between(minEpoch, middleEpoch())).withOffsets(endOffset, response.highWatermark());
                // The log has no epoch that is so high.
                case OFFSET_OUT_OF_RANGE -> between(minEpoch, middleEpoch());
                // An incomplete replica of Seedlog serves no fetch, so the lower bound has to do.
                case NOT_LEADER_OR_FOLLOWER -> between(minEpoch, minEpoch);
                default -> null;
            };
        }
    }

    private LogEndQuery(BrokerRequests brokers, int brokerId, Consumer<Map<Leaderless, ReplicaLogEnd>> done) {
        this.brokers = brokers;
        this.brokerId = brokerId;
        this.done = done;
    }

    /** Starts a query for each question. */
    static PeerLogs through(BrokerRequests brokers) {
        return (brokerId, partitions, done) -> new LogEndQuery(brokers, brokerId, done).start(partitions);
    }

    private void start(List<Leaderless> partitions) {
        partitions.forEach(each -> open.put(each.name(), new Search(each, -1, each.leaderEpoch(), 0, 0)));
        list(ListOffsetsHandler.MAX_TIMESTAMP,
                (search, newest) -> search.between(newest.leaderEpoch(),
                        newest.leaderEpoch() < 0 ? -1 : search.maxEpoch),
                () -> list(ListOffsetsHandler.LATEST, (search, end) -> search.withOffsets(end.offset(), 0),
                        this::narrow));
    }

    /** The leader epoch in each request ensures that the replica has stopped fetching. */
    private void list(long timestamp, BiFunction<Search, ListOffsetsPartitionResponse, Search> step, Runnable next) {
        List<ListOffsetsTopic> topics = byTopic(
                search -> ListOffsetsPartition.builder().partitionIndex(search.partition.name().partition())
                        .currentLeaderEpoch(search.partition.leaderEpoch()).timestamp(timestamp).build(),
                (name, partitions) -> ListOffsetsTopic.builder().name(name).partitions(partitions).build());
        brokers.send(brokerId, Api.LIST_OFFSETS, LIST_VERSION,
                ListOffsetsRequest.builder().replicaId(ListOffsetsHandler.DEBUGGING_REPLICA_ID).topics(topics).build(),
                ListOffsetsResponse::read, TIMEOUT_MS, then(response -> {
                    Map<TopicPartition, ListOffsetsPartitionResponse> listed = new TreeMap<>();
                    response.topics().forEach(topic -> topic.partitions().stream()
                            .filter(each -> each.errorCode() == ErrorCode.NONE.code())
                            .forEach(each -> listed.put(new TopicPartition(topic.name(), each.partitionIndex()),
                                    each)));
                    open.keySet().retainAll(listed.keySet());
                    open.replaceAll((name, search) -> step.apply(search, requireNonNull(listed.get(name))));
                    next.run();
                }));
    }

    private void narrow() {
        for (Search search : List.copyOf(open.values())) {
            if (search.minEpoch >= search.maxEpoch) {
                open.remove(search.partition.name());
                found.put(search.partition, new ReplicaLogEnd(search.partition.leaderEpoch(), search.minEpoch,
                        search.endOffset, search.highWatermark, new TreeMap<>()));
            }
        }
        if (open.isEmpty()) {
            done.accept(found);
            return;
        }
        List<FetchRequest.FetchTopic> topics = byTopic(
                search -> FetchRequest.FetchPartition.builder().partition(search.partition.name().partition())
                        .currentLeaderEpoch(search.partition.leaderEpoch()).fetchOffset(search.endOffset + 1)
                        .lastFetchedEpoch(search.middleEpoch()).build(),
                (name, partitions) -> FetchRequest.FetchTopic.builder().topic(name).partitions(partitions).build());
        brokers.send(brokerId, Api.FETCH, FETCH_VERSION,
                FetchRequest.builder().replicaId(ListOffsetsHandler.DEBUGGING_REPLICA_ID).topics(topics).build(),
                FetchResponse::read, TIMEOUT_MS, then(this::onFetched));
    }

    private void onFetched(FetchResponse response) {
        Map<TopicPartition, Search> asked = open;
        open = new TreeMap<>();
        response.responses().forEach(topic -> topic.partitions().forEach(each -> {
            TopicPartition name = new TopicPartition(topic.topic(), each.partitionIndex());
            Optional.ofNullable(asked.get(name)).map(search -> search.after(each))
                    .ifPresent(search -> open.put(name, search));
        }));
        narrow();
    }

    private <P, T> List<T> byTopic(Function<Search, P> partition, BiFunction<String, List<P>, T> topic) {
        Map<String, List<P>> partitions = new TreeMap<>();
        open.forEach((name, search) -> partitions.computeIfAbsent(name.topic(), any -> new ArrayList<>())
                .add(partition.apply(search)));
        return partitions.entrySet().stream().map(each -> topic.apply(each.getKey(), each.getValue())).toList();
    }

    private <A> Reply<A> then(Consumer<A> next) {
        return Reply.of(next, rejection -> done.accept(found));
    }
}
