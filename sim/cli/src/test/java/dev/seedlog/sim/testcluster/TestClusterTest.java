package dev.seedlog.sim.testcluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.registry.BrowserGuard;
import dev.seedlog.sim.driver.ClusterSpec;
import dev.seedlog.sim.driver.RealClusterNode;
import dev.seedlog.sim.plan.Fault;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The HTTP API on real brokers. {@code ci/sim/test-cluster.sh} adds clients in other languages. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TestClusterTest {

    private final ClientAddresses addresses = new ClientAddresses(3);
    private final ControlledCluster cluster =
            new ControlledCluster(new ClusterSpec(3, List.of("in", "out"), 1, Map.of()), addresses);
    private final ControlServer server =
            new ControlServer(new InetSocketAddress(ClientAddresses.LOOPBACK, 0), "secret",
                    new BrowserGuard(List.of()));
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @BeforeAll
    void start() {
        server.start(Route.allOf(cluster), () -> "");
    }

    @AfterAll
    void close() {
        server.close();
        cluster.close();
        addresses.close();
    }

    private HttpRequest.Builder post(String path, String fields) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                .header("Authorization", "Bearer secret")
                .POST(HttpRequest.BodyPublishers.ofString("{" + fields.replace('\'', '"') + "}"));
    }

    private void expect(int status, String text, HttpRequest.Builder request) {
        HttpResponse<String> response = http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
        assertEquals(status, response.statusCode(), response.body());
        assertTrue(response.body().contains(text), response.body());
    }

    private void call(String path, String fields) {
        expect(200, "", post(path, fields));
    }

    private void write(String topic, String values) {
        call("/records/write", "'topic': '" + topic + "', 'records': "
                + Stream.of(values.split(" ")).map(value -> "{'key': 'k', 'value': '" + value + "'}").toList());
    }

    @ParameterizedTest
    @CsvSource({"a b, 200, {}", "a, 504, b (in-0@1) has no output", "a b a, 409, has 2 outputs",
        "b a, 409, does not come before", "a b c, 409, does not match any input"})
    void thePipelineCheckFindsEachViolation(String outputs, int status, String text) {
        call("/reset", "");
        write("in", "a b");
        write("out", outputs);
        expect(status, text, post("/pipeline/check",
                "'input': 'in', 'output': 'out', 'checks': ['loss', 'duplicates', 'order'], 'timeout_ms': 0"));
    }

    @Test
    void anOutputCanBeInAnyOfSeveralTopics() {
        String check = "'input': 'in', 'output': ['out', 'dead'], 'checks': ['loss', 'duplicates', 'order'],"
                + " 'timeout_ms': 0";
        call("/reset", "");
        write("in", "a b c");
        write("out", "a c");
        expect(504, "b (in-0@1) has no output in out or dead", post("/pipeline/check", check));
        call("/topics/create", "'name': 'dead'");
        write("dead", "b");
        call("/pipeline/check", check);
        write("dead", "c");
        expect(409, "2 outputs: [out-0@1, dead-0@1]", post("/pipeline/check", check));
    }

    @Test
    void theCallerCanSupplyTheIdsButMustCoverEveryInput() {
        String check = "'input': 'in', 'output': 'out', 'output_ids': {'out-0@0': '7'}, 'timeout_ms': 0, 'input_ids': ";
        call("/reset", "");
        write("in", "a b");
        write("out", "x y");
        call("/pipeline/check", check + "{'in-0@0': '7', 'in-0@1': null}");
        expect(504, "8 (in-0@1) has no output", post("/pipeline/check", check + "{'in-0@0': '7', 'in-0@1': '8'}"));
        expect(504, "in-0@1 arrived during the check", post("/pipeline/check", check + "{'in-0@0': '7'}"));
    }

    @Test
    void recordsAreCopiedOnceAcrossLeadersAndSegments() {
        call("/reset", "");
        call("/topics/create", "'name': 'rolled', 'config': {'segment.ms': 1}");
        for (String value : List.of("a", "b", "c")) {
            write("rolled", value);
            write("out", value);
            call("/leaders/move", "'topic': 'rolled'");
            call("/leaders/move", "'topic': 'out'");
        }
        call("/pipeline/check", "'input': 'rolled', 'output': 'out'");
        expect(200, "moves the leader of rolled-0", post("/report", ""));
    }

    @Test
    void theReportHasTheInputAndSortsLinesByTheirTimes() {
        call("/reset", "");
        write("in", "parcel-41");
        expect(200, "produced in-0@0 [parcel-41 at 0]", post("/report", "'failure': 'parcel-41 never arrived'"));
        expect(200, "other events in the full report", post("/report", ""));
        call("/report/add", "'source': 'app', 'lines': ['printed first'], 'times_us': [0]");
        assertEquals("printed first", cluster.history().allLines().get(0).text());
        expect(400, "for each line", post("/report/add", "'source': 'app', 'lines': ['a'], 'times_us': []"));
    }

    @Test
    void aResetRemovesGroupsRulesAndFaults() {
        call("/reset", "");
        write("in", "a");
        assertTrue(cluster.client().call(GroupCalls.commitOffset("g", new TopicPartition("in", 0), 1)).isOk());
        call("/groups/wait-consumed", "'group': 'g', 'topic': 'in'");
        call("/rules/add", "'action': 'hold'");
        call("/brokers/kill", "'coordinator_of': 'g'");
        expect(409, "never fired", post("/rules/verify", ""));

        call("/reset", "");

        call("/rules/verify", "");
        expect(504, "does not exist", post("/groups/wait-stable", "'group': 'g', 'timeout_ms': 0"));
        expect(200, "[]", post("/records/read", "'topic': 'in'"));
        assertTrue(cluster.driver().nodes().stream().allMatch(RealClusterNode::isRunning));
    }

    @Test
    void badRequestsAreRejected() {
        expect(403, "web pages", post("/reset", "").header("Origin", "http://localhost"));
        expect(401, "token", post("/reset", "").setHeader("Authorization", "Bearer guess"));
        expect(405, "POST", post("/reset", "").GET());
        expect(404, "did you mean '/rules/add'?", post("/rule/add", ""));
        expect(400, "not JSON", post("/reset", "["));
        expect(400, "exactly one", post("/brokers/kill", ""));
        expect(400, "no partition 1", post("/brokers/kill", "'leader_of': 'in', 'partition': 1"));
        expect(400, "already exists", post("/topics/create", "'name': 'in'"));
        expect(400, "MESSAGE_TOO_LARGE",
                post("/records/write", "'topic': 'in', 'records': [{'value': '" + "x".repeat(1_100_000) + "'}]"));
        expect(400, "", post("/groups/expire", "'group': '" + "x".repeat(40_000) + "'"));
        expect(400, "two different topics", post("/pipeline/check", "'input': 'in', 'output': 'in'"));
        write("in", "small");
        assertThrows(IllegalArgumentException.class,
                () -> new ControlServer(new InetSocketAddress(0), "", new BrowserGuard(List.of())));
    }

    @Test
    void aSeedRepeatsItsScheduleAndFaultsNeverOverlap() {
        for (int seed = 0; seed < 100; seed++) {
            List<Fault.Scheduled> faults = FaultSchedule.generate(seed, 3, 10_000);
            assertEquals(faults, FaultSchedule.generate(seed, 3, 10_000));
            int endMs = 0;
            for (Fault.Scheduled fault : faults) {
                assertTrue(fault.atMs() >= endMs, faults::toString);
                endMs = fault.atMs() + fault.durationMs();
            }
            assertTrue(endMs > 0 && endMs <= 10_000, faults::toString);
        }
    }

    @Test
    void theOpenApiFileHasEveryOperationAndField() throws IOException {
        String file = Files.readString(Path.of("../../specs/reference/test-cluster-api.yaml"));
        String selector = file.substring(file.indexOf("BrokerSelector:"), file.indexOf("Record:"));
        Map<String, Set<String>> described = new TreeMap<>();
        Pattern.compile("(?ms)^  (/\\S+):(.*?)responses:").matcher(file).results().forEach(operation -> {
            String request = operation.group(2).replace("BrokerSelector", selector);
            described.put(operation.group(1), Pattern.compile("(?m)^ +(\\w+): \\{").matcher(request).results()
                    .map(field -> field.group(1)).collect(Collectors.toSet()));
        });
        assertEquals(described, Route.allOf(cluster).stream()
                .collect(Collectors.toMap(Route::path, route -> Set.copyOf(route.fields()))));
    }
}
