package dev.seedlog.client.admin;

import dev.seedlog.base.HostPort;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.extension.BrokerStatus;
import dev.seedlog.wire.extension.BrokerStatusWantedField;
import dev.seedlog.wire.extension.BudgetWarningsField;
import dev.seedlog.wire.extension.BudgetWarningsWantedField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.SoftwareField;
import dev.seedlog.wire.message.DescribeClusterRequest;
import dev.seedlog.wire.message.DescribeClusterResponse;
import dev.seedlog.wire.message.DescribeLogDirsRequest;
import dev.seedlog.wire.message.DescribeLogDirsResponse;
import dev.seedlog.wire.message.ListPartitionReassignmentsRequest;
import dev.seedlog.wire.message.ListPartitionReassignmentsResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Admin calls that describe a cluster's brokers (KIP-700). */
public final class ClusterCalls {

    /** The first version that can include fenced brokers (KIP-1073). */
    private static final short FIRST_VERSION_OF_FENCED = 2;
    private static final short FIRST_LOG_DIRS_VERSION_WITH_TAGS = 2;

    private ClusterCalls() {
    }

    /**
     * A registered broker.
     *
     * @param address the broker's address on the listener that the client uses
     * @param isFenced whether the broker has shut down, or missed its heartbeats
     */
    public record Broker(int id, HostPort address, @Nullable String rack, boolean isFenced) {
    }

    /** The brokers, sorted by id. Apache Kafka before 4.0 leaves out the fenced ones. */
    public static AdminCall<List<Broker>> brokers(AdminCall.Target target) {
        return new SimpleCall<>(Api.DESCRIBE_CLUSTER, target, version -> DescribeClusterRequest.builder()
                .includeFencedBrokers(version >= FIRST_VERSION_OF_FENCED).build(), (body, version) -> {
                    DescribeClusterResponse response = DescribeClusterResponse.read(body, version);
                    if (response.errorCode() != 0) {
                        return AdminCall.Response.failed(response.errorCode(), response.errorMessage());
                    }
                    return AdminCall.Response.of(response.brokers().stream()
                            .map(broker -> new Broker(broker.brokerId(), new HostPort(broker.host(), broker.port()),
                                    broker.rack(), broker.isFenced()))
                            .sorted(Comparator.comparing(Broker::id)).toList());
                });
    }

    /** The highest {@code seedlog.version} of each registered node. Kafka does not report these levels. */
    public static AdminCall<Map<Integer, Integer>> announcedLevels(AdminCall.Target broker) {
        return new SimpleCall<>(Api.DESCRIBE_CLUSTER, broker, version -> DescribeClusterRequest.builder()
                .unknownTaggedFields(Extension.fields(new SoftwareField(List.of()))).build(), (body, version) -> {
                    DescribeClusterResponse response = DescribeClusterResponse.read(body, version);
                    SoftwareField software = SoftwareField.in(response);
                    Map<Integer, Integer> levels = new TreeMap<>();
                    if (software != null) {
                        software.nodes().forEach(node -> levels.put(node.id(), node.level()));
                    }
                    return response.errorCode() != 0
                            ? AdminCall.Response.failed(response.errorCode(), response.errorMessage())
                            : AdminCall.Response.of(levels);
                });
    }

    /** The details of a broker. They need the permission to describe the cluster. */
    public static AdminCall<BrokerStatus> details(AdminCall.Target broker) {
        return new SimpleCall<>(Api.DESCRIBE_LOG_DIRS, broker, version -> DescribeLogDirsRequest.builder()
                .topics(List.of())
                .unknownTaggedFields(version >= FIRST_LOG_DIRS_VERSION_WITH_TAGS
                        ? Extension.fields(new BrokerStatusWantedField())
                        : List.of())
                .build(), (body, version) -> {
                    DescribeLogDirsResponse response = DescribeLogDirsResponse.read(body, version);
                    return response.errorCode() != 0 ? AdminCall.Response.failed(response.errorCode(), null)
                            : AdminCall.Response.of(BrokerStatus.in(response));
                });
    }

    /** The active controller's warnings, such as a budget that is nearly full. A Kafka controller has none. */
    public static AdminCall<List<String>> controllerWarnings() {
        ListPartitionReassignmentsRequest request =
                ListPartitionReassignmentsRequest.builder().timeoutMs(PlacementCalls.TIMEOUT_MS).topics(List.of())
                        .unknownTaggedFields(Extension.fields(new BudgetWarningsWantedField())).build();
        return new SimpleCall<>(Api.LIST_PARTITION_REASSIGNMENTS, SimpleCall.ANY, version -> request,
                (body, version) -> {
                    var response = ListPartitionReassignmentsResponse.read(body, version);
                    BudgetWarningsField field = BudgetWarningsField.in(response);
                    if (response.errorCode() != 0) {
                        return AdminCall.Response.failed(response.errorCode(), response.errorMessage());
                    }
                    return AdminCall.Response.of(field == null ? List.of() : field.warnings());
                });
    }

    /** The topics with a log on a broker, also those that the user may not describe. */
    public static AdminCall<List<String>> hostedTopics(AdminCall.Target broker) {
        return new SimpleCall<>(Api.DESCRIBE_LOG_DIRS, broker,
                version -> DescribeLogDirsRequest.builder().topics(null).build(), (body, version) -> {
                    DescribeLogDirsResponse response = DescribeLogDirsResponse.read(body, version);
                    return response.errorCode() != 0 ? AdminCall.Response.failed(response.errorCode(), null)
                            : AdminCall.Response.of(response.results().stream().flatMap(each -> each.topics().stream())
                                    .map(DescribeLogDirsResponse.DescribeLogDirsTopic::name).distinct().toList());
                });
    }

    /** The disks and logs of a broker. Apache Kafka does not identify file systems, so it reports no disks. */
    public static AdminCall<BrokerDisks> disks(AdminCall.Target broker) {
        return new SimpleCall<>(Api.DESCRIBE_LOG_DIRS, broker, version -> DescribeLogDirsRequest.builder().topics(null)
                .unknownTaggedFields(Extension
                        .fields(version >= FIRST_LOG_DIRS_VERSION_WITH_TAGS ? new BrokerStatusWantedField() : null))
                .build(), (body, version) -> {
                    DescribeLogDirsResponse response = DescribeLogDirsResponse.read(body, version);
                    return response.errorCode() != 0 ? AdminCall.Response.failed(response.errorCode(), null)
                            : AdminCall.Response.of(new BrokerDisks(response));
                });
    }
}
