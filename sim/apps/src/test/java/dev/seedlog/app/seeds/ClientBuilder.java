package dev.seedlog.app.seeds;

import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.fetch.FetcherSettings;
import dev.seedlog.client.group.GroupSettings;
import dev.seedlog.client.produce.ProducerSettings;
import dev.seedlog.client.share.ShareConsumerSettings;
import dev.seedlog.sim.workload.client.Workload;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Creates one of Kafka's clients from the settings of a plan. The client negotiates its API versions by itself. */
final class ClientBuilder {

    private final Map<String, Object> configs = new TreeMap<>();
    private final long requestTimeoutMs;

    ClientBuilder(Workload workload, ClientSettings client) {
        requestTimeoutMs = millis(client.requestTimeoutNanos());
        set("bootstrap.servers", workload.bootstrap().stream().map(Object::toString).collect(Collectors.joining(",")));
        set("client.id", client.clientId());
        set("reconnect.backoff.ms", millis(client.minBackoffNanos()));
        set("reconnect.backoff.max.ms", millis(client.maxBackoffNanos()));
        // Clients must find added partitions within a run.
        set("metadata.max.age.ms", 10_000);
        // The default since 4.0. Without it, a client is lost once all brokers of its metadata are gone (KIP-899).
        set("metadata.recovery.strategy", "rebootstrap");
        set("metric.reporters", "");
    }

    /** The version of kafka-clients, from the name of its jar. */
    static String version() {
        return KafkaProducer.class.getProtectionDomain().getCodeSource().getLocation().getPath()
                .replaceAll(".*kafka-clients-|\\.jar$", "");
    }

    /** Whether the library has the consumer protocol (KIP-848) and share groups. Version 3 has only previews. */
    static boolean hasConsumerProtocol() {
        return !version().startsWith("3.");
    }

    ClientBuilder set(String name, Object value) {
        configs.put(name, value.toString());
        return this;
    }

    ClientBuilder inGroup(GroupSettings group) {
        set("group.id", group.groupId());
        set("max.poll.interval.ms", group.rebalanceTimeoutMs());
        if (!group.protocol().isClassic()) {
            Optional.ofNullable(group.protocol().serverAssignor())
                    .ifPresent(assignor -> set("group.remote.assignor", assignor));
            return set("group.protocol", "consumer");
        }
        set("session.timeout.ms", group.sessionTimeoutMs());
        set("heartbeat.interval.ms", group.heartbeatIntervalMs());
        return set("partition.assignment.strategy",
                (group.protocol().cooperative() ? CooperativeStickyAssignor.class : RangeAssignor.class).getName());
    }

    KafkaProducer<byte[], byte[]> producer(ProducerSettings settings) {
        set("acks", settings.acks());
        set("enable.idempotence", settings.idempotent());
        set("max.in.flight.requests.per.connection", settings.maxInFlight());
        set("request.timeout.ms", requestTimeoutMs);
        set("retry.backoff.ms", millis(settings.retryBackoffNanos()));
        set("delivery.timeout.ms", millis(settings.deliveryTimeoutNanos()));
        set("linger.ms", 0);
        // A batch must fit into the smallest segment.
        set("batch.size", 500);
        // The convergence check is the time limit of blocking calls. The wall clock may jump by hours.
        set("max.block.ms", TimeUnit.DAYS.toMillis(20));
        return new KafkaProducer<>(configs, new ByteArraySerializer(), new ByteArraySerializer());
    }

    KafkaConsumer<byte[], byte[]> consumer(FetcherSettings settings) {
        set("request.timeout.ms", requestTimeoutMs + settings.maxWaitMs());
        set("fetch.max.wait.ms", settings.maxWaitMs());
        set("fetch.min.bytes", settings.minBytes());
        set("fetch.max.bytes", settings.maxBytes());
        set("max.partition.fetch.bytes", settings.partitionMaxBytes());
        set("retry.backoff.ms", millis(settings.retryBackoffNanos()));
        set("client.rack", settings.rack());
        configs.putIfAbsent("isolation.level", settings.readCommitted() ? "read_committed" : "read_uncommitted");
        // Automatic commits and resets would be missing from the history.
        set("enable.auto.commit", false);
        set("auto.offset.reset", "none");
        return new KafkaConsumer<>(configs, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    KafkaShareConsumer<byte[], byte[]> shareConsumer(ShareConsumerSettings settings) {
        set("group.id", settings.groupId());
        set("request.timeout.ms", requestTimeoutMs + settings.maxWaitMs());
        set("fetch.max.wait.ms", settings.maxWaitMs());
        set("fetch.max.bytes", settings.maxBytes());
        set("max.poll.records", settings.maxRecords());
        set("share.acquire.mode", settings.isRecordLimit() ? "record_limit" : "batch_optimized");
        set("share.acknowledgement.mode", "explicit");
        return new KafkaShareConsumer<>(configs, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private static long millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }
}
