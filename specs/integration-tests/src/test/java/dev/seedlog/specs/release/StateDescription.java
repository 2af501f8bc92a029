package dev.seedlog.specs.release;

import static dev.seedlog.specs.release.KafkaClients.get;

import dev.seedlog.specs.commands.CommandRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/**
 * Describes everything that clients can read of node 1's stored state, in lines that stay the same across a restart.
 * The descriptions in {@code specs/releases} were written by this class, so add lines but change none.
 */
final class StateDescription {

    private final KafkaClients clients;
    private final Admin admin;
    private final List<String> lines = new ArrayList<>();

    private StateDescription(KafkaClients clients, Admin admin) {
        this.clients = clients;
        this.admin = admin;
    }

    /** Returns the sorted lines. */
    static List<String> of(KafkaClients clients) {
        try (Admin admin = clients.admin()) {
            var description = new StateDescription(clients, admin);
            description.addCluster();
            description.addSecurity();
            List<TopicPartition> partitions = description.addTopics();
            description.addLogs(partitions);
            description.addProducers(partitions);
            get(admin.listGroups().all()).forEach(description::addGroup);
            return description.lines.stream().sorted().toList();
        }
    }

    private void addCluster() {
        add("cluster", get(admin.describeCluster().clusterId()));
        get(admin.describeFeatures().featureMetadata()).finalizedFeatures()
                .forEach((name, levels) -> add("feature", name, levels.maxVersionLevel()));
        get(admin.describeMetadataQuorum().quorumInfo()).voters()
                .forEach(voter -> add("voter", voter.replicaId(), voter.replicaDirectoryId()));
        CommandRun.against(clients.bootstrapServers()).run("balance status").succeeds().lines()
                .filter(line -> line.startsWith("IN MAINTENANCE"))
                .forEach(line -> add("maintenance", List.of(line.split(" +")).getLast()));
        addConfigs(List.of(new ConfigResource(ConfigResource.Type.BROKER, ""),
                new ConfigResource(ConfigResource.Type.BROKER, "1"),
                new ConfigResource(ConfigResource.Type.GROUP, "workers"),
                new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "producers")));
    }

    private void addConfigs(List<ConfigResource> resources) {
        get(admin.describeConfigs(resources).all()).forEach((resource, config) -> {
            String source = resource.isDefault() ? "DYNAMIC_DEFAULT_BROKER" : "DYNAMIC_" + resource.type();
            for (ConfigEntry entry : config.entries()) {
                if (entry.source().name().equals(source + "_CONFIG")) {
                    add("config", resource.type() + ":" + resource.name(), entry.name() + "=" + entry.value());
                }
            }
        });
    }

    private void addSecurity() {
        get(admin.describeAcls(AclBindingFilter.ANY).values()).forEach(acl -> add("acl", acl.pattern().resourceType(),
                acl.pattern().patternType(), acl.pattern().name(), acl.entry().principal(), acl.entry().host(),
                acl.entry().permissionType(), acl.entry().operation()));
        get(admin.describeClientQuotas(ClientQuotaFilter.all()).entities())
                .forEach((entity, quotas) -> add("quota", new TreeMap<>(entity.entries()), new TreeMap<>(quotas)));
        get(admin.describeUserScramCredentials().all()).forEach((user, credentials) -> credentials.credentialInfos()
                .forEach(credential -> add("user", user, credential.mechanism(), credential.iterations())));
    }

    private List<TopicPartition> addTopics() {
        Collection<String> names = get(admin.listTopics().names());
        addConfigs(names.stream().map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name)).toList());
        List<TopicPartition> partitions = new ArrayList<>();
        get(admin.describeTopics(names).allTopicNames()).forEach((name, topic) -> topic.partitions().forEach(each -> {
            partitions.add(new TopicPartition(name, each.partition()));
            add("partition", partitions.getLast(), topic.topicId(), "replicas",
                    each.replicas().stream().map(node -> node.id()).toList());
        }));
        get(admin.listPartitionReassignments().reassignments()).forEach((partition, change) -> add("reassignment",
                partition, "adds", change.addingReplicas(), "removes", change.removingReplicas()));
        get(admin.describeLogDirs(List.of(1)).allDescriptions()).get(1).forEach((path, directory) -> directory
                .replicaInfos().keySet().forEach(log -> add("directory", log, Path.of(path).getFileName())));
        return partitions;
    }

    private void addLogs(List<TopicPartition> partitions) {
        Map.of("start", OffsetSpec.earliest(), "end", OffsetSpec.latest(), "local-start", OffsetSpec.earliestLocal(),
                "max-timestamp", OffsetSpec.maxTimestamp()).forEach((name, spec) -> {
                    var specs = partitions.stream().collect(Collectors.toMap(Function.identity(), _ -> spec));
                    get(admin.listOffsets(specs).all())
                            .forEach((partition, found) -> add("offset", partition, name, found.offset()));
                });
        clients.readAll(partitions, "read_uncommitted").forEach(this::addRecord);
        clients.readAll(partitions, "read_committed").stream()
                .collect(Collectors.groupingBy(record -> new TopicPartition(record.topic(), record.partition()),
                        Collectors.mapping(ConsumerRecord::offset, Collectors.toList())))
                .forEach((partition, offsets) -> add("committed", partition, offsets));
    }

    private void addRecord(ConsumerRecord<String, String> record) {
        add("record", record.topic() + "-" + record.partition(), record.offset(), record.timestamp(),
                record.leaderEpoch().orElse(-1), record.key(), record.value(),
                Stream.of(record.headers().toArray()).map(header -> header.key() + ":" + header.value().length)
                        .toList());
    }

    private void addProducers(List<TopicPartition> partitions) {
        get(admin.describeProducers(partitions).all()).forEach((partition, state) -> state.activeProducers()
                .forEach(producer -> add("producer", partition, producer.producerId(), producer.producerEpoch(),
                        producer.lastSequence(), producer.currentTransactionStartOffset().orElse(-1))));
        var ids = get(admin.listTransactions().all()).stream().map(TransactionListing::transactionalId).toList();
        get(admin.describeTransactions(ids).all()).forEach((id, transaction) -> add("transaction", id,
                transaction.state(), transaction.producerId(), transaction.producerEpoch(),
                transaction.transactionTimeoutMs(), sorted(transaction.topicPartitions())));
    }

    private void addGroup(GroupListing listing) {
        String id = listing.groupId();
        add("group", id, listing.type().orElseThrow(), listing.groupState().orElseThrow());
        switch (listing.type().orElseThrow()) {
            case SHARE -> get(admin.listShareGroupOffsets(Map.of(id, new ListShareGroupOffsetsSpec())).all()).get(id)
                    .forEach((partition, info) -> add("share-offset", id, partition, info.startOffset(), "lag",
                            info.lag().orElse(-1L)));
            case STREAMS -> {
                var group = get(admin.describeStreamsGroups(List.of(id)).all()).get(id);
                group.subtopologies().forEach(each -> add("subtopology", id, sorted(each.sourceTopics())));
                group.members().forEach(member -> add("member", id, member.memberId(), member.processId()));
            }
            default -> {
                get(admin.describeConsumerGroups(List.of(id)).all()).get(id).members()
                        .forEach(member -> add("member", id, member.consumerId(), member.groupInstanceId().orElse("-"),
                                sorted(member.assignment().topicPartitions())));
                get(admin.listConsumerGroupOffsets(id).partitionsToOffsetAndMetadata()).forEach(
                        (partition, offset) -> add("group-offset", id, partition, offset.offset(), offset.metadata()));
            }
        }
    }

    private static List<String> sorted(Collection<?> values) {
        return values.stream().map(Objects::toString).sorted().toList();
    }

    private void add(Object... words) {
        lines.add(Stream.of(words).map(Objects::toString).collect(Collectors.joining(" ")).strip());
    }
}
