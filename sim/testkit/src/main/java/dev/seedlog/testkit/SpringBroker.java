package dev.seedlog.testkit;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.test.EmbeddedKafkaBroker;

/**
 * Adapts a running cluster to the {@link EmbeddedKafkaBroker} interface of spring-kafka-test 3.1 and later. This class
 * is loaded only if that library is on the test class path.
 */
final class SpringBroker implements EmbeddedKafkaBroker {
    /** The compiler inlines constants, so their users do not load this class. */
    static final String INTERFACE = "org.springframework.kafka.test.EmbeddedKafkaBroker";
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
    private static final int MAX_POLLS = 600;

    private final SharedCluster shared;
    private volatile int adminTimeoutSeconds = DEFAULT_ADMIN_TIMEOUT;

    SpringBroker(SharedCluster shared) {
        this.shared = shared;
    }

    @Override
    public String getBrokersAsString() {
        return shared.get().bootstrapServers();
    }

    @Override
    public int getPartitionsPerTopic() {
        return shared.spec().partitions();
    }

    @Override
    public Set<String> getTopics() {
        return new TreeSet<>(shared.topics());
    }

    @Override
    public EmbeddedKafkaBroker adminTimeout(int seconds) {
        adminTimeoutSeconds = seconds;
        return this;
    }

    @Override
    public EmbeddedKafkaBroker kafkaPorts(int... ports) {
        throw tooLateFor("ports");
    }

    @Override
    public EmbeddedKafkaBroker brokerProperties(Map<String, String> properties) {
        throw tooLateFor("brokerProperties");
    }

    @Override
    public EmbeddedKafkaBroker brokerListProperty(String name) {
        throw tooLateFor("bootstrapServersProperty");
    }

    private static IllegalStateException tooLateFor(String attribute) {
        return new IllegalStateException("the cluster is already running: set " + attribute + " in @EmbeddedSeedlog");
    }

    @Override
    public void addTopics(String... names) {
        addTopics(withDefaults(names));
    }

    @Override
    public void addTopics(NewTopic... topics) {
        addTopicsWithResults(topics).forEach((name, failure) -> {
            if (failure != null) {
                throw new KafkaException("failed to create topic '" + name + "'", failure);
            }
        });
    }

    @Override
    public Map<String, @Nullable Exception> addTopicsWithResults(String... names) {
        return addTopicsWithResults(withDefaults(names));
    }

    @Override
    public Map<String, @Nullable Exception> addTopicsWithResults(NewTopic... topics) {
        Map<String, @Nullable Exception> failures = new TreeMap<>();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", shared.get().internalServers()))) {
            var options = new CreateTopicsOptions().timeoutMs(adminTimeoutSeconds * 1_000);
            for (var result : admin.createTopics(List.of(topics), options).values().entrySet()) {
                try {
                    result.getValue().get();
                    failures.put(result.getKey(), null);
                    shared.topics().add(result.getKey());
                } catch (ExecutionException e) {
                    failures.put(result.getKey(), e);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    failures.put(result.getKey(), e);
                }
            }
        }
        return failures;
    }

    private NewTopic[] withDefaults(String... names) {
        return Stream.of(names).map(name -> new NewTopic(name, Optional.of(getPartitionsPerTopic()), Optional.empty()))
                .toArray(NewTopic[]::new);
    }

    @Override
    public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer) {
        consumeFromAllEmbeddedTopics(consumer, false);
    }

    @Override
    public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer, boolean fromEnd) {
        consumeFromEmbeddedTopics(consumer, fromEnd, shared.topics().toArray(String[]::new));
    }

    @Override
    public void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, String topic) {
        consumeFromEmbeddedTopics(consumer, topic);
    }

    @Override
    public void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, boolean fromEnd, String topic) {
        consumeFromEmbeddedTopics(consumer, fromEnd, topic);
    }

    @Override
    public void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, String... topics) {
        consumeFromEmbeddedTopics(consumer, false, topics);
    }

    @Override
    public void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, boolean fromEnd, String... topics) {
        consumer.subscribe(List.of(topics));
        int polls = 0;
        do {
            if (polls++ == MAX_POLLS) {
                throw new IllegalStateException("the consumer was not assigned any partition of " + List.of(topics)
                        + ": give it a group of its own");
            }
            consumer.poll(POLL_TIMEOUT);
        } while (consumer.assignment().isEmpty());
        if (fromEnd) {
            consumer.seekToEnd(consumer.assignment());
        } else {
            consumer.seekToBeginning(consumer.assignment());
        }
        // Seeks are lazy, so resolve the positions before the test sends its next record.
        consumer.assignment().forEach(consumer::position);
    }
}
