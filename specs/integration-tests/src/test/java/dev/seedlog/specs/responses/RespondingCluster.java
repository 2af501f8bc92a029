package dev.seedlog.specs.responses;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.seedlog.specs.interop.DataDirectory;
import dev.seedlog.specs.interop.ForkedJvm;
import java.io.EOFException;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * One node, Apache Kafka or Seedlog, with the topics of the sample. Its responses have names instead of its own ids.
 */
final class RespondingCluster implements AutoCloseable {

    private static final String RANDOM_ID = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";

    private final boolean isKafka;
    private final DataDirectory directory;
    private final Map<Boolean, Map<Short, short[]>> versions = new HashMap<>();
    private final Map<String, String> namesOfIds = new LinkedHashMap<>();
    private ForkedJvm process;
    private SampleCluster sample;
    private String askedFrom = "127.0.0.1";
    private JsonConnection broker;
    private JsonConnection controller;

    RespondingCluster(Path folder, boolean isKafka) {
        this.isKafka = isKafka;
        // The delay outlasts the test, because Kafka's first retention check deletes the records with old timestamps.
        this.directory = new DataDirectory(folder)
                .set("log.retention.hours", "200").set("log.roll.hours", "100")
                .set("log.initial.task.delay.ms", "2000000").set("some.plugin.setting", "x")
                .set("group.share.min.record.lock.duration.ms", "1000");
        directory.withoutGroupDelays();
    }

    /** Adds a configuration of the node. */
    RespondingCluster set(String key, String value) {
        directory.set(key, value);
        return this;
    }

    /** Creates ACLs. Later requests come from another address of this host. */
    void restrict(String address, List<AclBinding> acls) throws Exception {
        try (Admin admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, directory.bootstrap()))) {
            admin.createAcls(acls).all().get(60, TimeUnit.SECONDS);
        }
        askedFrom = address;
        connect();
    }

    /** Starts two nodes concurrently, and creates their topics. Returns when they accept requests. */
    static void beginBoth(RespondingCluster kafka, RespondingCluster seedlog) throws Exception {
        CompletableFuture.allOf(CompletableFuture.runAsync(kafka::begin), CompletableFuture.runAsync(seedlog::begin))
                .get();
    }

    private void begin() {
        try {
            if (isKafka) {
                directory.formatByKafka(List.of("--standalone"));
            }
            process = isKafka ? directory.startKafka() : directory.startSeedlog();
            sample = new SampleCluster(directory.bootstrap());
            connect();
            nameIds();
        } catch (Exception e) {
            throw new AssertionError(directory.path() + ": " + e.getMessage(), e);
        }
    }

    private void connect() throws Exception {
        close(broker);
        close(controller);
        broker = new JsonConnection(askedFrom, directory.ports().client());
        controller = new JsonConnection(askedFrom, directory.ports().controller());
    }

    private void nameIds() throws Exception {
        JsonNode metadata = broker.ask(ApiKeys.METADATA, (short) 12, Request.JSON.readTree("{topics: null}"));
        for (JsonNode topic : metadata.get("topics")) {
            namesOfIds.put(topic.get("topicId").asText(), "$" + topic.get("name").asText());
        }
        namesOfIds.put(metadata.get("clusterId").asText(), "$cluster");
        namesOfIds.put(directory.path().toString(), "$directory");
        JsonNode live = broker.ask(ApiKeys.DESCRIBE_GROUPS, (short) 0, Request.JSON.readTree("{groups: ['live']}"));
        namesOfIds.put(live.at("/groups/0/members/0/memberId").asText(), "$member");
        for (boolean ofController : List.of(false, true)) {
            JsonNode told = (ofController ? controller : broker).ask(ApiKeys.API_VERSIONS, (short) 0,
                    Request.JSON.readTree("{}"));
            Map<Short, short[]> served = new HashMap<>();
            for (JsonNode api : told.get("apiKeys")) {
                served.put(api.get("apiKey").shortValue(),
                        new short[] {api.get("minVersion").shortValue(), api.get("maxVersion").shortValue()});
            }
            versions.put(ofController, served);
        }
    }

    /** The lowest and the highest version of a request's API that the node serves; null if there is none. */
    short[] versions(Request request) {
        return versions.get(request.controller()).get(request.api().id);
    }

    /** The first response that has the request's awaited text, or a text if there is none. */
    JsonNode respond(Request request, short version) throws Exception {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        JsonNode response = respondOnce(request, version);
        while (!response.toString().contains(request.awaitedText())) {
            if (System.nanoTime() > deadlineNanos) {
                return TextNode.valueOf((isKafka ? "Kafka" : "Seedlog") + " still responds with " + response);
            }
            response = respondOnce(request, version);
        }
        return response;
    }

    private JsonNode respondOnce(Request request, short version) throws Exception {
        String fields = request.fields();
        for (Map.Entry<String, String> id : namesOfIds.entrySet()) {
            fields = fields.replace("'" + id.getValue() + "'", "'" + id.getKey() + "'");
        }
        JsonNode response;
        try {
            response = (request.controller() ? controller : broker)
                    .ask(request.api(), version, Request.JSON.readTree(fields));
        } catch (EOFException | SocketException e) {
            connect();
            return TextNode.valueOf("the connection is closed");
        }
        String text = response.toString();
        for (Map.Entry<String, String> id : namesOfIds.entrySet()) {
            text = text.replace(id.getKey(), id.getValue());
        }
        text = text.replaceAll(":" + directory.ports().client() + "\\b", ":1")
                .replaceAll(":" + directory.ports().controller() + "\\b", ":2").replaceAll(RANDOM_ID, "random");
        return Request.JSON.readTree(text);
    }

    private static void close(AutoCloseable part) throws Exception {
        if (part != null) {
            part.close();
        }
    }

    @Override
    public void close() throws Exception {
        close(broker);
        close(controller);
        try {
            close(sample);
        } finally {
            close(process);
        }
    }
}
