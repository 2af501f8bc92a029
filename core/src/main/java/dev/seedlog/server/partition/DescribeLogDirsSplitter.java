package dev.seedlog.server.partition;

import dev.seedlog.server.pipeline.Parts;
import dev.seedlog.server.pipeline.ShardOwnership;
import dev.seedlog.server.pipeline.Splitter;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.extension.BrokerStatus;
import dev.seedlog.wire.message.DescribeLogDirsRequest;
import dev.seedlog.wire.message.DescribeLogDirsResponse;
import dev.seedlog.wire.message.DescribeLogDirsResponse.DescribeLogDirsPartition;
import dev.seedlog.wire.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import dev.seedlog.wire.message.DescribeLogDirsResponse.DescribeLogDirsTopic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Sends DescribeLogDirs to every shard and merges the results by log directory. */
final class DescribeLogDirsSplitter implements Splitter<DescribeLogDirsRequest, DescribeLogDirsResponse> {

    @Override
    public Parts<DescribeLogDirsRequest> split(DescribeLogDirsRequest request, ShardOwnership shards) {
        return Parts.several(Collections.nCopies(shards.shards(), request), new int[0]);
    }

    @Override
    public DescribeLogDirsResponse join(DescribeLogDirsRequest request, Parts<DescribeLogDirsRequest> parts,
            List<DescribeLogDirsResponse> responses) {
        Map<String, DescribeLogDirsResult> byPath = new LinkedHashMap<>();
        for (DescribeLogDirsResponse response : responses) {
            for (DescribeLogDirsResult result : response.results()) {
                byPath.merge(result.logDir(), result, DescribeLogDirsSplitter::both);
            }
        }
        return DescribeLogDirsHandler.response(request, new ArrayList<>(byPath.values()),
                () -> responses.stream().map(BrokerStatus::in).reduce(BrokerStatus::plus).orElseThrow());
    }

    private static DescribeLogDirsResult both(DescribeLogDirsResult one, DescribeLogDirsResult other) {
        if (one.errorCode() != ErrorCode.NONE.code()) {
            return one;
        } else if (other.errorCode() != ErrorCode.NONE.code()) {
            return other;
        }
        Map<String, List<DescribeLogDirsPartition>> byTopic = new LinkedHashMap<>();
        List.of(one, other).forEach(result -> result.topics().forEach(
                topic -> byTopic.computeIfAbsent(topic.name(), name -> new ArrayList<>()).addAll(topic.partitions())));
        List<DescribeLogDirsTopic> topics = new ArrayList<>(byTopic.size());
        byTopic.forEach((name, partitions) -> topics
                .add(DescribeLogDirsTopic.builder().name(name).partitions(partitions).build()));
        return one.toBuilder().topics(topics).build();
    }
}
