package dev.seedlog.server.partition;

import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.ReplicaManager;
import dev.seedlog.replica.ReplicaState;
import dev.seedlog.request.RequestContext;
import dev.seedlog.server.service.BrokerShard;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.extension.BrokerStatus;
import dev.seedlog.wire.extension.BrokerStatusField;
import dev.seedlog.wire.extension.BrokerStatusWantedField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.message.DescribeLogDirsRequest;
import dev.seedlog.wire.message.DescribeLogDirsResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles DescribeLogDirs, versions 1 to 5 (KIP-113). Version 4 adds the file system's total and free space (KIP-827),
 * and version 5 reports whether a directory is cordoned (KIP-1066).
 *
 * <p>Through a Seedlog-specific tagged field, a request can also ask for the {@link BrokerStatus}.
 */
public final class DescribeLogDirsHandler {

    private static final short FIRST_VERSION_WITH_ERROR = 3;

    private static final long UNKNOWN = -1;

    private final ReplicaManager replicas;
    private final Disk disk;
    private final BrokerShard shard;

    public DescribeLogDirsHandler(BrokerShard shard) {
        this.replicas = shard.replicas();
        this.disk = shard.env().disk();
        this.shard = shard;
    }

    void handle(RequestContext context, DescribeLogDirsRequest request) {
        List<DescribeLogDirsResponse.DescribeLogDirsResult> results = new ArrayList<>();
        List<Replica> requested = requestedReplicas(request);
        for (LogStore directory : replicas.directories().all()) {
            results.add(describe(directory, requested));
        }
        context.respond(response(request, results, this::status));
    }

    private BrokerStatus status() {
        List<BrokerStatusField.ReplicaEntry> states = new ArrayList<>();
        for (Replica replica : replicas.all()) {
            ReplicaState state = replicas.stateOf(replica);
            if (state != ReplicaState.LEADER && state != ReplicaState.FOLLOWER) {
                states.add(new BrokerStatusField.ReplicaEntry(replica.topic(), replica.partition(), state.label(),
                        replica.log() == null ? replica.problemPath()
                                : replicas.directories().of(replica.log()).absolutePath()));
            }
        }
        return new BrokerStatus(shard.quarantinedBytes(), shard.authenticationFailures(), shard.storeStatus(),
                shard.problems(), shard.warnings(), directories(), shard.quarantinedLogs(), states);
    }

    private List<BrokerStatusField.DirectoryEntry> directories() {
        return replicas.directories().all().stream().filter(directory -> directory.health().isOnline())
                .map(directory -> new BrokerStatusField.DirectoryEntry(directory.absolutePath(),
                        directory.space().fileSystemId(), replicas.directories().maxBytes(directory),
                        directory.deleter().pendingBytes()))
                .toList();
    }

    /** The response, with the status if the request asks for it. */
    static DescribeLogDirsResponse response(DescribeLogDirsRequest request,
            List<DescribeLogDirsResponse.DescribeLogDirsResult> results, Supplier<BrokerStatus> status) {
        return DescribeLogDirsResponse.builder().results(results).unknownTaggedFields(
                Extension.fields(BrokerStatusWantedField.isIn(request) ? status.get().toField() : null)).build();
    }

    private DescribeLogDirsResponse.DescribeLogDirsResult describe(LogStore directory, List<Replica> requested) {
        var result = DescribeLogDirsResponse.DescribeLogDirsResult.builder().logDir(directory.absolutePath())
                .totalBytes(UNKNOWN).usableBytes(UNKNOWN);
        if (!directory.health().isOnline()) {
            return result.errorCode(ErrorCode.KAFKA_STORAGE_ERROR.code()).build();
        }
        result.isCordoned(replicas.directories().isCordoned(directory));
        Map<String, List<DescribeLogDirsResponse.DescribeLogDirsPartition>> byTopic = new LinkedHashMap<>();
        for (Replica replica : requested) {
            if (replica.log() != null) {
                PartitionLog copy = replicas.moves().copyOf(replica);
                for (PartitionLog log : copy == null ? List.of(replica.log()) : List.of(replica.log(), copy)) {
                    if (replicas.directories().of(log) == directory) {
                        byTopic.computeIfAbsent(replica.topic(), topic -> new ArrayList<>())
                                .add(describe(replica, log));
                    }
                }
            }
        }
        List<DescribeLogDirsResponse.DescribeLogDirsTopic> topics = new ArrayList<>();
        byTopic.forEach((topic, partitions) -> topics.add(
                DescribeLogDirsResponse.DescribeLogDirsTopic.builder().name(topic).partitions(partitions).build()));
        try {
            result.usableBytes(disk.usableBytes(directory.path())).totalBytes(disk.totalBytes(directory.path()));
        } catch (DiskException e) {
            return result.topics(topics).build();
        }
        return result.topics(topics).build();
    }

    /** Describes a replica's current log, or its future log, which may still be catching up. */
    private static DescribeLogDirsResponse.DescribeLogDirsPartition describe(Replica replica, PartitionLog log) {
        return DescribeLogDirsResponse.DescribeLogDirsPartition.builder().partitionIndex(replica.partition())
                .partitionSize(log.sizeBytes()).isFutureKey(log != replica.log())
                .offsetLag(Math.max(0, replica.requireLog().logEndOffset() - log.logEndOffset())).build();
    }

    /** Looks up each partition of the request, so that the work does not grow with the number of replicas. */
    private List<Replica> requestedReplicas(DescribeLogDirsRequest request) {
        if (request.topics() == null) {
            return replicas.all();
        }
        Set<Replica> requested = new LinkedHashSet<>();
        for (DescribeLogDirsRequest.DescribableLogDirTopic topic : request.topics()) {
            for (int partition : topic.partitions()) {
                Replica replica = replicas.find(topic.topic(), partition);
                if (replica != null) {
                    requested.add(replica);
                }
            }
        }
        return List.copyOf(requested);
    }

    /** The response if the entire request fails. Before version 3, a client without permission gets an empty list. */
    static @Nullable WireMessage failed(DescribeLogDirsRequest request, short version, ErrorCode error) {
        if (version >= FIRST_VERSION_WITH_ERROR) {
            return DescribeLogDirsResponse.ofError(error);
        }
        return error == ErrorCode.CLUSTER_AUTHORIZATION_FAILED ? DescribeLogDirsResponse.builder().build() : null;
    }
}
