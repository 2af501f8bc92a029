package dev.seedlog.sim.rule;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The topics, partitions, groups and transactional ids that a request names. Kafka's message schemas use only a few
 * field names for these resources, so reading the fields by name covers all APIs without code for each of them.
 */
final class RequestResources {

    private static final byte GROUP_KEY = 0;
    private static final byte TRANSACTION_KEY = 1;
    private static final ClassValue<Map<String, Method>> ACCESSORS = new ClassValue<>() {
        @Override
        protected Map<String, Method> computeValue(Class<?> type) {
            return Stream.of(type.getMethods()).filter(method -> method.getParameterCount() == 0 && !method.isBridge())
                    .collect(Collectors.toMap(Method::getName, method -> method));
        }
    };

    final Set<String> topics = new HashSet<>();
    final Set<TopicPartition> partitions = new HashSet<>();
    final Set<String> groups = new HashSet<>();
    final Set<String> transactionalIds = new HashSet<>();
    private final TopicsImage image;

    RequestResources(InterceptedRequest request) {
        image = request.topics();
        request.fetched().forEach(each -> addTopic(each.topic(), each.topicId(), List.of(each.partition())));
        if (request.body() instanceof FindCoordinatorRequest find) {
            List<String> keys = read(find, String.class, "key", "coordinatorKeys");
            groups.addAll(find.keyType() == GROUP_KEY ? keys : List.of());
            transactionalIds.addAll(find.keyType() == TRANSACTION_KEY ? keys : List.of());
        } else {
            addAll(request.body());
        }
    }

    private void addAll(WireMessage message) {
        groups.addAll(read(message, String.class, "groupId", "groupIds", "groups", "groupsNames"));
        transactionalIds.addAll(
                read(message, String.class, "transactionalId", "transactionalIds", "v3AndBelowTransactionalId"));
        topics.addAll(read(message, String.class, "topicNames", "subscribedTopicNames"));
        read(message, WireMessage.class, "topics", "topicData", "topicPartitions", "v3AndBelowTopics")
                .forEach(this::addTopic);
        read(message, WireMessage.class, "groups", "transactions", "dirs").forEach(this::addAll);
        if (read(message, Byte.class, "resourceType").contains(ConfigResource.TOPIC)) {
            topics.addAll(read(message, String.class, "resourceName"));
        }
        read(message, WireMessage.class, "resources").forEach(this::addAll);
    }

    private void addTopic(WireMessage topic) {
        List<Integer> indexes = read(topic, Integer.class, "partitions", "partitionIndexes");
        for (WireMessage partition : read(topic, WireMessage.class, "partitions", "partitionData")) {
            indexes.addAll(read(partition, Integer.class, "partition", "partitionIndex", "index"));
        }
        addTopic(String.join("", read(topic, String.class, "name", "topic", "topicName")),
                read(topic, Uuid.class, "topicId").stream().findFirst().orElse(Uuid.ZERO), indexes);
    }

    private void addTopic(String name, Uuid id, List<Integer> indexes) {
        String resolved = ClientMessages.topicName(image, name, id);
        topics.add(resolved);
        indexes.forEach(index -> partitions.add(new TopicPartition(resolved, index)));
    }

    /** Returns the values and list elements of a type in these fields. The message need not have the fields. */
    private static <T> List<T> read(WireMessage message, Class<T> type, String... fields) {
        List<T> values = new ArrayList<>();
        for (String field : fields) {
            Method accessor = ACCESSORS.get(message.getClass()).get(field);
            try {
                Object value = accessor == null ? null : accessor.invoke(message);
                Stream<?> elements = value instanceof List<?> list ? list.stream() : Stream.ofNullable(value);
                elements.filter(type::isInstance).map(type::cast).forEach(values::add);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("failed to call " + accessor, e);
            }
        }
        return values;
    }
}
