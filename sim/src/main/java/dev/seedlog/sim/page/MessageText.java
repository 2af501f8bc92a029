package dev.seedlog.sim.page;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ProduceRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Describes a decoded message, and finds the partitions, groups and transactional ids that it names. */
final class MessageText {

    /** The names that the APIs have for topics, partitions, transactional ids and groups. */
    private static final Pattern FIELD = Pattern.compile("[( ](?:(?<topic>name|topic|topicName|topicId)"
            + "|(?<partition>index|partition|partitionIndex|partitionIndexes|partitions)"
            + "|(?<transaction>transactionalId|v3AndBelowTransactionalId)|groupId)"
            + "=(?<value>\\[[\\d, ]+]|[^,()\\[\\s]+)");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+");
    private static final int MAX_BATCHES = 10;

    private final Map<String, String> topics = new HashMap<>(Map.of(Uuid.METADATA_TOPIC_ID.toString(),
            "__cluster_metadata", "__cluster_metadata", "__cluster_metadata"));

    /** Learns the names and ids of topics. Only those count, because hostile clients invent thousands. */
    void learn(MetadataImage image) {
        image.topics().idByName().forEach((name, id) -> {
            topics.put(id.toString(), name);
            topics.put(name, name);
        });
    }

    void describe(WireMessage message, Mark mark) {
        String text = message.toString();
        mark.addDetail(text);
        String topic = null;
        for (Matcher field = FIELD.matcher(text); field.find();) {
            String value = field.group("value");
            if (field.group("topic") != null) {
                boolean isAbsent = value.equals("null") || value.equals(Uuid.ZERO.toString());
                topic = isAbsent ? topic : topics.get(value);
            } else if (field.group("transaction") != null) {
                addTransaction(value, mark);
            } else if (field.group("partition") == null) {
                mark.about(Mark.group(value));
            } else if (topic != null) {
                for (Matcher number = NUMBER.matcher(value); number.find();) {
                    mark.about(Mark.partition(topic + "-" + number.group()));
                }
            }
        }
        describeBatches(message, mark);
    }

    private static void describeBatches(WireMessage message, Mark mark) {
        if (message instanceof ProduceRequest produce) {
            produce.topicData().forEach(each -> each.partitionData()
                    .forEach(partition -> describe(partition.index(), partition.records(), mark)));
        } else if (message instanceof FetchResponse fetch) {
            fetch.responses().forEach(each -> each.partitions()
                    .forEach(partition -> describe(partition.partitionIndex(), partition.records(), mark)));
        }
    }

    private static void addTransaction(String id, Mark mark) {
        if (!id.equals("null")) {
            mark.about(Subject.transaction(id).toString());
        }
    }

    private static void describe(int partition, @Nullable Payload records, Mark mark) {
        if (records instanceof Payload.Bytes bytes) {
            BatchCursor cursor = ReplicaLog.batches(bytes.slice().toByteArray());
            for (int count = 0; cursor.next() == BatchCursor.Step.BATCH; count++) {
                if (count == MAX_BATCHES) {
                    mark.addDetail("partition " + partition + ": more batches follow");
                    return;
                }
                mark.addDetail("partition " + partition + ": " + cursor.batch());
            }
        }
    }
}
