package dev.seedlog.specs.release;

import static dev.seedlog.specs.release.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.RealCluster;
import dev.seedlog.sim.driver.RealClusterNode;
import dev.seedlog.specs.release.StoredData.Ending;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The data that each release has stored opens in this build, and clients see what that release showed them. */
class StoredDataOpensTest {

    @TempDir
    private Path root;

    static Stream<StoredData> storedData() {
        return Releases.all().stream()
                .flatMap(release -> Stream.of(Ending.values()).map(ending -> new StoredData(release, ending)));
    }

    @ParameterizedTest
    @MethodSource("storedData")
    void everythingIsThere(StoredData data) throws IOException {
        long writtenMs = data.unpack(root).toMillis();
        var environment = new OriginalEnvironment(root, System.currentTimeMillis() - writtenMs);
        try (RealCluster cluster = ClusterDriver.real().dynamicVoters()
                .decorate((_, _, program) -> environment.wrap(program)).start()) {
            RealClusterNode node = cluster.node(1).stop();
            StoredData.settings(root).forEach(node::config);
            node.config("seedlog.cluster.id", null).start().awaitServing();

            var clients = new KafkaClients(node.address().toString());
            List<String> expected = Files.readAllLines(data.descriptionFile());
            List<String> actual = StateDescription.of(clients);
            assertEquals(List.of(), without(expected, actual), () -> "missing; new: " + without(actual, expected));
            assertEquals(List.of(), without(ofKinds(actual, expected), expected), "state that did not exist");
            assertCredentialsWork(new KafkaClients(node.address(StoredData.SASL_LISTENER).toString()));
            assertLogContinues(clients, writtenMs);
            node.stop();
        }
        try (Stream<Path> files = Files.walk(root)) {
            assertEquals(List.of(), files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches(".*(-stray|\\.seedlog_(corrupt|missing|incomplete))")).toList(),
                    "the node took stored data for corrupt");
        }
    }

    private static void assertCredentialsWork(KafkaClients sasl) {
        DelegationToken token;
        try (Admin user = sasl.admin(SampleState.USER, SampleState.PASSWORD, false)) {
            List<DelegationToken> tokens = get(user.describeDelegationToken().delegationTokens());
            assertFalse(tokens.isEmpty(), "the delegation token is missing");
            token = tokens.getFirst();
        }
        try (Admin holder = sasl.admin(token.tokenInfo().tokenId(), token.hmacAsBase64String(), true)) {
            assertEquals(Set.of(SampleState.ORDERS.topic()), get(holder.listTopics().names()), "the ACL applies");
        }
    }

    private static void assertLogContinues(KafkaClients clients, long nowMs) {
        try (var producer = clients.producer(Map.of())) {
            var sent = producer.send(new ProducerRecord<>(SampleState.ORDERS.topic(), 0, nowMs, "key", "new"));
            producer.flush();
            assertEquals(5, sent.resultNow().offset());
        }
    }

    private static List<String> without(List<String> lines, List<String> others) {
        List<String> rest = new ArrayList<>(lines);
        others.forEach(rest::remove);
        return rest;
    }

    /** Leaves out the kinds of state that the description has learned since the release, by their first word. */
    private static List<String> ofKinds(List<String> lines, List<String> released) {
        List<String> kinds = released.stream().map(line -> line.split(" ")[0]).toList();
        return lines.stream().filter(line -> kinds.contains(line.split(" ")[0])).toList();
    }
}
