package dev.seedlog.cli.records;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.ObjectDescription;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.cli.client.Table;
import dev.seedlog.cli.client.Topics;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.MetadataCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigSource;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.MetadataResponse.MetadataResponseBroker;
import dev.seedlog.wire.message.MetadataResponse.MetadataResponsePartition;
import dev.seedlog.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Describes a topic. */
@Command(name = "describe", description = "Shows the settings, replicas and offsets of a topic.")
@Examples("seedlog topic describe orders")
final class TopicDescribe extends ClientCommand {

    @Parameters(paramLabel = "TOPIC", description = "The name of the topic.")
    @LateInit
    private String name;

    @Option(names = {"-a", "--all"}, description = "Also shows the settings that are not set on the topic itself.")
    private boolean all;

    @Override
    protected void run(ClientSession session) {
        MetadataResponseTopic topic = Topics.find(session, name);
        print(new ObjectDescription().field("TOPIC", name)
                .field("ID", topic.topicId().isZero() ? null : topic.topicId())
                .field("PARTITION COUNT", topic.partitions().size())
                .field("REPLICATION FACTOR", TopicList.replicationFactor(topic))
                .table("CONFIGS", configs(session)).table("PARTITIONS", partitions(session, topic)));
    }

    private Table configs(ClientSession session) {
        Table table = new Table("KEY", "VALUE", "SOURCE");
        Pending<List<ConfigCalls.Described>> configs = session.start("get the settings of topic '" + name + "'",
                ConfigCalls.describe(ConfigResource.topic(name), SimpleCall.ANY));
        if (configs.error() == ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
            warn("the settings are left out, because they need the permission DESCRIBE_CONFIGS");
            return table;
        }
        configs.get().stream().filter(config -> all || config.source() == ConfigSource.TOPIC)
                .forEach(config -> table.add(config.name(), config.value(), config.source()));
        return table;
    }

    private Table partitions(ClientSession session, MetadataResponseTopic topic) {
        List<MetadataResponseBroker> brokers = session.call("list the brokers", MetadataCalls.describe(List.of()))
                .brokers();
        Map<TopicPartition, Long> starts = offsets(session, brokers, topic, RecordCalls.EARLIEST);
        Map<TopicPartition, Long> ends = offsets(session, brokers, topic, RecordCalls.LATEST);
        Table table = new Table("PARTITION", "LEADER", "EPOCH", "REPLICAS", "ISR", "START", "END");
        topic.partitions().stream().sorted(Comparator.comparingInt(MetadataResponsePartition::partitionIndex))
                .forEach(partition -> {
                    TopicPartition key = new TopicPartition(name, partition.partitionIndex());
                    table.add(key.partition(), partition.leaderId() < 0 ? null : partition.leaderId(),
                            partition.leaderEpoch(), partition.replicaNodes(), partition.isrNodes(), starts.get(key),
                            ends.get(key));
                });
        return table;
    }

    /** The offsets of the partitions whose leaders respond. The description must also work during an outage. */
    private Map<TopicPartition, Long> offsets(ClientSession session, List<MetadataResponseBroker> brokers,
            MetadataResponseTopic topic, long timestampMs) {
        List<Pending<SortedMap<TopicPartition, Long>>> calls = new ArrayList<>();
        for (MetadataResponseBroker broker : brokers) {
            List<TopicPartition> led = topic.partitions().stream().filter(each -> each.leaderId() == broker.nodeId())
                    .map(each -> new TopicPartition(name, each.partitionIndex())).toList();
            if (!led.isEmpty()) {
                calls.add(session.start("get the offsets of broker " + broker.nodeId(),
                        RecordCalls.offsets(new HostPort(broker.host(), broker.port()), led, timestampMs)));
            }
        }
        Map<TopicPartition, Long> offsets = new TreeMap<>();
        calls.stream().filter(call -> call.error() == ErrorCode.NONE).forEach(call -> offsets.putAll(call.get()));
        return offsets;
    }
}
