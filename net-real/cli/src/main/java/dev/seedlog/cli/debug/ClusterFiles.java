package dev.seedlog.cli.debug;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.cli.admin.ClusterStatus;
import dev.seedlog.cli.balance.BalanceStatus;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.ObjectDescription;
import dev.seedlog.cli.client.Printable;
import dev.seedlog.cli.client.Table;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.BrokerDisks;
import dev.seedlog.client.admin.ClusterCalls;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.MetadataCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigSource;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.MetadataResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects the part of a debug bundle that is available through the Kafka protocol and the brokers' metrics ports. */
final class ClusterFiles {

    private static final Duration BROKER_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_TOPIC_CONFIGS = 2_000;

    private final ClientSession session;
    private final BundleArchive archive;
    private final Consumer<String> onClusterId;

    ClusterFiles(ClientSession session, BundleArchive archive, Consumer<String> onClusterId) {
        this.onClusterId = onClusterId;
        this.session = session;
        this.archive = archive;
    }

    /** Requests to the controller come last, because they block their connection if no controller is active. */
    void addAll() {
        archive.collect("the topics", () -> {
            MetadataResponse metadata = session.call("describe the topics", MetadataCalls.describe(null));
            onClusterId.accept(Objects.requireNonNullElse(metadata.clusterId(), ""));
            archive.add("partitions.txt", () -> partitions(metadata));
            archive.add("topic-configs.txt", () -> topicConfigs(metadata));
        });
        archive.collect("the brokers",
                () -> session.call("list the brokers", ClusterCalls.brokers(SimpleCall.ANY)).forEach(this::addBroker));
        archive.add("status.txt", () -> ClusterStatus.of(session, true).report());
        archive.add("reassignments.txt", () -> BalanceStatus.describe(session));
    }

    private static Table partitions(MetadataResponse metadata) {
        Table table = new Table("TOPIC", "PARTITION", "LEADER", "LEADER EPOCH", "REPLICAS", "ISR", "OFFLINE");
        metadata.topics().forEach(topic -> topic.partitions().forEach(each -> table.add(topic.name(),
                each.partitionIndex(), each.leaderId(), each.leaderEpoch(), each.replicaNodes(), each.isrNodes(),
                each.offlineReplicas())));
        return table;
    }

    private Table topicConfigs(MetadataResponse metadata) {
        Table table = new Table("TOPIC", "KEY", "VALUE");
        if (metadata.topics().size() > MAX_TOPIC_CONFIGS) {
            archive.addMissing("some topic configurations", "the limit is " + MAX_TOPIC_CONFIGS + " topics");
        }
        for (var topic : metadata.topics().stream().limit(MAX_TOPIC_CONFIGS).toList()) {
            var configs = session.start("describe the topic configurations",
                    ConfigCalls.describe(ConfigResource.topic(requireNonNull(topic.name())), SimpleCall.ANY));
            if (configs.error() != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
                configs.get().stream().filter(config -> config.source() == ConfigSource.TOPIC)
                        .forEach(config -> table.add(topic.name(), config.name(), valueOf(config)));
            }
        }
        return table;
    }

    private static @Nullable String valueOf(ConfigCalls.Described config) {
        return config.isSensitive() ? "(hidden)" : config.value();
    }

    private void addBroker(ClusterCalls.Broker broker) {
        String folder = "broker-" + broker.id() + "/";
        if (broker.isFenced()) {
            archive.addMissing(folder, "the broker is fenced; if its process is running, create a bundle on its host");
            return;
        }
        AdminCall.Target target = new AdminCall.BrokerAt(broker.address());
        var configs = session.start("describe the configuration",
                ConfigCalls.describe(ConfigResource.broker(broker.id()), target), BROKER_TIMEOUT);
        var disks = session.start("describe the log directories", ClusterCalls.disks(target), BROKER_TIMEOUT);
        archive.add(folder + "config.txt", () -> {
            Table table = new Table("KEY", "SOURCE", "VALUE");
            configs.get().stream().sorted(Comparator.comparing(ConfigCalls.Described::name))
                    .forEach(config -> table.add(config.name(), config.source(), valueOf(config)));
            return table;
        });
        archive.add(folder + "log-directories.txt", () -> logDirectories(disks.get()));
        archive.collect(folder + "metrics.txt", () -> {
            String port = configs.get().stream()
                    .filter(config -> config.name().equals(BrokerConfigKeys.SEEDLOG_METRICS_PORT.name()))
                    .map(config -> String.valueOf(config.value())).filter(value -> value.matches("[1-9]\\d{0,4}"))
                    .findFirst().orElseThrow(() -> CommandFailure.failed("seedlog.metrics.port is not set"));
            addMetrics(folder + "metrics.txt", broker.address().host(), port);
        });
    }

    private static Printable logDirectories(BrokerDisks disks) {
        Table directories = new Table("PATH", "ERROR", "TOTAL BYTES", "FREE BYTES", "CORDONED");
        Table logs = new Table("TOPIC", "PARTITION", "BYTES", "OFFSET LAG", "FUTURE", "DIRECTORY");
        for (var directory : disks.directories()) {
            directories.add(directory.logDir(), ErrorCode.forCode(directory.errorCode()), directory.totalBytes(),
                    directory.usableBytes(), directory.isCordoned());
            directory.topics().forEach(topic -> topic.partitions().forEach(log -> logs.add(topic.name(),
                    log.partitionIndex(), log.partitionSize(), log.offsetLag(), log.isFutureKey(),
                    directory.logDir())));
        }
        return new ObjectDescription().table("DIRECTORIES", directories).table("LOGS", logs);
    }

    private void addMetrics(String name, String host, String port) throws IOException {
        try {
            URI uri = new URI("http", new HostPort(host, Integer.parseInt(port)).toString(), "/metrics", null, null);
            HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection();
            http.setInstanceFollowRedirects(false);
            http.setConnectTimeout((int) BROKER_TIMEOUT.toMillis());
            http.setReadTimeout((int) BROKER_TIMEOUT.toMillis());
            try (InputStream in = http.getInputStream()) {
                archive.copy(name, in);
            }
        } catch (URISyntaxException | IllegalArgumentException e) {
            throw new IOException("the broker's address is invalid", e);
        }
    }
}
