package dev.seedlog.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.base.HostPort;
import dev.seedlog.node.Topology.Listener;
import dev.seedlog.node.Topology.Member;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The settings that follow from the nodes of a cluster. */
class TopologyTest {

    private final Topology mixed = Topology.of(2, 2, 1);

    private static List<Listener> direct(Member member) {
        String host = "n" + member.id();
        return List.of(
                new Listener("PLAINTEXT", new HostPort(host, 1)), new Listener("CONTROLLER", new HostPort(host, 2)));
    }

    private static List<Listener> proxied(Member member) {
        return direct(member).stream()
                .map(own -> new Listener(own.name(), own.bound(), new HostPort("proxy", own.bound().port())))
                .toList();
    }

    @Test
    void controllersHaveTheFirstIds() {
        assertEquals(
                "nodes [1 (controller), 2 (broker,controller), 3 (broker)] with static voters", mixed.toString());
    }

    @Test
    void aNodeHasOnlyTheListenersOfItsRoles() {
        assertEquals(
                List.of("CONTROLLER://n1:2", "PLAINTEXT://n2:1,CONTROLLER://n2:2", "PLAINTEXT://n3:1"),
                mixed.members().stream()
                        .map(member -> mixed.settings(member, TopologyTest::direct).get("listeners"))
                        .toList());
    }

    @Test
    void staticVotersAreListedAndFormatted() {
        assertEquals(
                Map.of(
                        "node.id", "3",
                        "process.roles", "broker",
                        "listeners", "PLAINTEXT://n3:1",
                        "controller.listener.names", "CONTROLLER",
                        "controller.quorum.voters", "1@n1:2,2@n2:2"),
                mixed.settings(mixed.member(3), TopologyTest::direct));
        assertEquals(
                mixed.controllers(),
                mixed.members().stream().filter(mixed::needsFormat).toList());
    }

    @Test
    void theFirstControllerBootstrapsADynamicQuorum() {
        Topology dynamic = mixed.withDynamicVoters();
        Map<String, String> settings = dynamic.settings(dynamic.member(3), TopologyTest::direct);
        assertEquals("n1:2,n2:2", settings.get("controller.quorum.bootstrap.servers"));
        assertEquals(null, settings.get("controller.quorum.voters"));
        assertEquals(
                List.of(dynamic.member(1)),
                dynamic.members().stream().filter(dynamic::needsFormat).toList());
    }

    @Test
    void nodesBehindAProxyAreReachedThroughIt() {
        Topology single = Topology.combined(1);
        Map<String, String> settings = single.settings(single.member(1), TopologyTest::proxied);
        assertEquals("PLAINTEXT://n1:1,CONTROLLER://n1:2", settings.get("listeners"));
        assertEquals("PLAINTEXT://proxy:1,CONTROLLER://proxy:2", settings.get("advertised.listeners"));
        assertEquals("1@proxy:2", settings.get("controller.quorum.voters"));
    }

    @Test
    void internalTopicsFitTheBrokers() {
        assertEquals(
                List.of("[1, 1, 1]", "[2, 1, 2]", "[3, 2, 3]"),
                List.of(1, 2, 5).stream()
                        .map(brokers -> Topology.separate(1, brokers).internalTopicSettings().values().toString())
                        .toList());
    }

    @Test
    void impossibleClustersAreRejected() {
        assertThrows(IllegalArgumentException.class, () -> Topology.combined(0));
        assertThrows(IllegalArgumentException.class, () -> Topology.of(3, 1, 2));
        assertThrows(IllegalArgumentException.class, () -> mixed.member(4));
        assertThrows(
                IllegalArgumentException.class, () -> new Topology(List.of(mixed.member(1), mixed.member(1)), false));
    }
}
