package dev.seedlog.replica.report;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metadata.storage.ReplicaLogEnd;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest.DirectoryData;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest.PartitionData;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest.TopicData;
import dev.seedlog.wire.message.AssignReplicasToDirsResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Tells the controller which log directory holds a replica, whenever the cluster metadata lists a different directory
 * (KIP-858). The controller does not elect a replica whose directory is unknown or offline. Requests are retried until
 * the controller responds.
 */
public final class DirectoryAssignments extends ReplicaReports<Uuid, AssignReplicasToDirsResponse>
        implements DirectoryReports {

    private static final long RETRY_NANOS = Nanos.ofMillis(100);

    private final int brokerId;
    private final LongSupplier brokerEpoch;
    private final ReplicaRequests controller;
    private final LogEndReports logEnds;

    /**
     * @param brokerEpoch the broker epoch of this process
     */
    public DirectoryAssignments(ShardEnv env, int brokerId, LongSupplier brokerEpoch, ReplicaRequests controller) {
        super(env.timers(), "directory assignment", RETRY_NANOS);
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
        this.controller = controller;
        this.logEnds = new LogEndReports(env.timers(), (reports, reply) -> send(reports,
                LogEndReports.Report::directory, report -> Extension.fields(report.logEnd().toField()), reply));
    }

    @Override
    public void assign(TopicPartitionId partition, Uuid directory) {
        if (!isUnderWay(partition, directory)) {
            report(partition, directory);
        }
    }

    @Override
    public void repeatLogEnd(TopicPartitionId partition, Uuid directory, ReplicaLogEnd logEnd) {
        logEnds.repeat(partition, new LogEndReports.Report(directory, logEnd));
    }

    @Override
    public void stopLogEnd(TopicPartitionId partition) {
        logEnds.remove(partition);
    }

    @Override
    public void endTurn() {
        super.endTurn();
        logEnds.endTurn();
    }

    @Override
    public void stop() {
        super.stop();
        logEnds.stop();
    }

    @Override
    void send(Map<TopicPartitionId, Uuid> assignments, Reply<AssignReplicasToDirsResponse> reply) {
        send(assignments, directory -> directory, directory -> List.of(), reply);
    }

    /** Sends a request with the directory and the tagged fields of each report. */
    private <V> void send(Map<TopicPartitionId, V> reports, Function<V, Uuid> directoryOf,
            Function<V, List<UnknownTaggedField>> fieldsOf, Reply<AssignReplicasToDirsResponse> reply) {
        Map<Uuid, Map<Uuid, List<PartitionData>>> byDirectory = new LinkedHashMap<>();
        reports.forEach((partition, report) -> byDirectory
                .computeIfAbsent(directoryOf.apply(report), id -> new LinkedHashMap<>())
                .computeIfAbsent(partition.topicId(), id -> new ArrayList<>())
                .add(PartitionData.builder().partitionIndex(partition.partitionId())
                        .unknownTaggedFields(fieldsOf.apply(report)).build()));
        List<DirectoryData> directories = new ArrayList<>();
        byDirectory.forEach((id, byTopic) -> {
            List<TopicData> topics = new ArrayList<>();
            byTopic.forEach((topic, partitions) -> topics
                    .add(TopicData.builder().topicId(topic).partitions(partitions).build()));
            directories.add(DirectoryData.builder().id(id).topics(topics).build());
        });
        controller.assignDirectories(AssignReplicasToDirsRequest.builder().brokerId(brokerId)
                .brokerEpoch(brokerEpoch.getAsLong()).directories(directories).build(), reply);
    }

    /** Treats UNSUPPORTED_VERSION as success, because such a controller does not need directory assignments. */
    @Override
    ErrorCode errorOf(AssignReplicasToDirsResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        return error == ErrorCode.UNSUPPORTED_VERSION ? ErrorCode.NONE : error;
    }

    @Override
    void take(Map<TopicPartitionId, Uuid> assigned, AssignReplicasToDirsResponse response) {
        // The result arrives through a metadata update.
    }
}
