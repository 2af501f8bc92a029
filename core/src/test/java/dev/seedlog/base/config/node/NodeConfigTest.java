package dev.seedlog.base.config.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigTest;
import dev.seedlog.base.config.ListenerConfig;
import dev.seedlog.base.config.SecurityProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeConfigTest {

    @Test
    void withoutAFileANodeIsCompleteAndLocal() {
        NodeConfig node = standalone();
        assertEquals(1, node.nodeId());
        assertEquals(Set.of(ProcessRole.BROKER, ProcessRole.CONTROLLER), node.roles());
        assertEquals(List.of(
                new ListenerConfig("PLAINTEXT", new HostPort("localhost", 9092), new HostPort("localhost", 9092),
                        SecurityProtocol.PLAINTEXT, false),
                new ListenerConfig("CONTROLLER", new HostPort("localhost", 9093), new HostPort("localhost", 9093),
                        SecurityProtocol.PLAINTEXT, true)),
                node.listeners());
        assertEquals("PLAINTEXT", node.interBrokerListenerName().orElseThrow());
        assertEquals(List.of("data"), node.logDirs());
        assertEquals("data", node.metadataLogDir());
        assertEquals(List.of(), node.voters());
        assertEquals(1, node.config().getInt(BrokerConfigKeys.OFFSETS_TOPIC_REPLICATION_FACTOR));
    }

    @Test
    void listenersAreNamedAndAdvertisedEachForItself() {
        NodeConfig node = standalone("listeners", "inside://0.0.0.0:1,OUTSIDE://:2,CONTROLLER://:3",
                "advertised.listeners", "INSIDE://a:1,OUTSIDE://b:20", "inter.broker.listener.name", "inside",
                "listener.security.protocol.map", "INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT");
        assertEquals(new HostPort("b", 20), node.listeners().get(1).advertised());
        assertEquals(new HostPort("", 3), node.listeners().get(2).advertised());
        assertEquals("INSIDE", node.interBrokerListenerName().orElseThrow());
    }

    @Test
    void theListenerBetweenBrokersMayBeNamedAfterItsProtocol() {
        NodeConfig node = standalone("listeners", "PLAINTEXT://:1,SSL://:2,CONTROLLER://:3",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT",
                "security.inter.broker.protocol", "SSL", "ssl.keystore.location", "x", "ssl.keystore.password", "y");
        assertEquals("SSL", node.interBrokerListenerName().orElseThrow());
        assertEquals(SecurityProtocol.SSL, node.interBrokerProtocol());
        assertEquals(Set.of("SSL"), node.tlsListeners());
    }

    @Test
    void onlyListenersOfTheNodeStartEarly() {
        standalone("early.start.listeners", "PLAINTEXT,CONTROLLER");
        String message = assertThrows(ConfigException.class, () -> standalone("early.start.listeners", "CONTROLLER,X"))
                .getMessage();
        assertTrue(message.contains("early.start.listeners") && message.contains("X is neither"), message);
    }

    @Test
    void aListenerNeedNotBeAdvertised() {
        NodeConfig node = standalone("listeners", "PLAINTEXT://:1,SECOND://:2,CONTROLLER://:3", "advertised.listeners",
                "PLAINTEXT://a:1", "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SECOND:PLAINTEXT,"
                        + "CONTROLLER:PLAINTEXT");
        assertNull(node.listeners().get(1).advertised());
    }

    @Test
    void votersAndDirectoriesAreRead() {
        NodeConfig node = standalone("controller.quorum.voters", "1@a:9093,2@[::1]:9093", "log.dirs", "/x, /y",
                "metadata.log.dir", "/m", "seedlog.shards", "3");
        assertEquals(List.of(new QuorumVoter(1, new HostPort("a", 9093)),
                new QuorumVoter(2, new HostPort("::1", 9093))), node.voters());
        assertEquals(List.of("/x", "/y"), node.logDirs());
        assertEquals("/m", node.metadataLogDir());
        assertEquals(3, node.shards().orElseThrow());
    }

    @Test
    void oneDirectoryIsEnough() {
        assertEquals(List.of("/z"), standalone("log.dir", "/z").logDirs());
        assertEquals(List.of("/x", "/y"), standalone("log.dir", "/z", "log.dirs", "/x,/y").logDirs());
    }

    @Test
    void brokerIdStandsInForNodeId() {
        NodeConfig node = NodeConfig.of(Config.of(entries("broker.id", "4", "process.roles", "broker", "listeners",
                "PLAINTEXT://:9092", "controller.listener.names", "C", "controller.quorum.bootstrap.servers", "x:1")));
        assertEquals(4, node.nodeId());
        assertTrue(node.warnings().toString().contains("is deprecated; use node.id"));
        assertEquals(List.of(new HostPort("x", 1)), node.bootstrapControllers());
        assertEquals(List.of("C"), node.controllerListenerNames());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "listeners; PLAINTEXT:9092; '''PLAINTEXT:9092'' is not NAME://HOST:PORT'",
        "listeners; 'PLAINTEXT://a:70000,CONTROLLER://:3'; port 70000",
        "listeners; 'PLAINTEXT://a:x,CONTROLLER://:3'; '''x'' is not a number'",
        "listeners; 'PLAINTEXT://:1,CONTROLLER://:1'; two listeners have the address :1",
        "listeners; 'PLAINTEXT://:1,plaintext://:2,CONTROLLER://:3'; the listener PLAINTEXT is defined twice",
        "listeners; 'PLAINTEXT://:1'; a controller needs a listener for each of controller.listener.names=CONTROLLER",
        "listeners; 'CONTROLLER://:1'; a broker needs an advertised listener",
        "listeners; 'OTHER://:1,CONTROLLER://:2'; listener OTHER has no protocol",
        "listeners; 'SSL://:1,CONTROLLER://:2'; listener CONTROLLER has no protocol",
        "listener.security.protocol.map; 'PLAINTEXT:PLAINTEXT,CONTROLLER:SSL'; "
                + "the listener CONTROLLER uses TLS and needs a certificate",
        "security.inter.broker.protocol; SSL; a broker needs an advertised listener",
        "ssl.engine.factory.class; org.example.Engines; this kind of plugin is not supported",
        "listener.name.plaintext.create.topic.policy.class.name; org.example.Names; the prefix is not valid",
        "sasl.server.callback.handler.class; org.example.Users; a handler belongs to one mechanism",
        "client.quota.callback.class; org.example.Quotas; this kind of plugin is not supported",
        "security.providers; org.example.Provider; this kind of plugin is not supported",
        "listener.name.typo.principal.builder.class; org.example.Names; there is no listener TYPO",
        "advertised.listeners; PLAINTEXT://0.0.0.0:9092; clients cannot connect to 0.0.0.0",
        "advertised.listeners; OTHER://a:9092; OTHER is not one of listeners",
        "inter.broker.listener.name; NONE; a broker needs an advertised listener",
        "process.roles; broker; a broker-only node must not have the listener CONTROLLER",
        "process.roles; controller; a dedicated controller may only have the listeners CONTROLLER",
        "controller.quorum.voters; 1@a; each item must be ID@HOST:PORT",
        "controller.quorum.voters; x@a:1; each item must be ID@HOST:PORT",
        "controller.quorum.voters; '1@a:1,1@b:1'; voter 1 is listed twice",
        "controller.quorum.voters; 2@a:1; node 1 is a controller but not a voter",
        "controller.quorum.bootstrap.servers; a; no port",
        "listener.security.protocol.map; CONTROLLER; '''CONTROLLER'' is not NAME:PROTOCOL'",
        "listener.security.protocol.map; CONTROLLER:TLS; there is no protocol 'TLS'",
        "broker.id; 2; differs from node.id=1",
        "queued.max.request.bytes; 5; it must be at least socket.request.max.bytes=104857600",
        "replica.lag.time.max.ms; 400; must not exceed replica.lag.time.max.ms=400",
        "advertised.listeners; PLAINTEXT://$HOST:1; '''$HOST'' is neither a host name nor an IP address'",
        "log.cleaner.max.compaction.lag.ms; 5; ''",
        "replica.selector.class; org.example.Selector; "
                + "use org.apache.kafka.common.replica.RackAwareReplicaSelector",
        "authorizer.class.name; org.example.Authorizer; "
                + "use org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    })
    void keysThatDoNotFitTogetherAreRejected(String name, String value, String why) {
        ConfigException rejected = assertThrows(ConfigException.class,
                () -> standalone(name, value, "log.cleaner.min.compaction.lag.ms", "6"));
        assertTrue(rejected.getMessage().contains(why), rejected.getMessage());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {"process.roles; node.id; 1", "node.id; process.roles; broker"})
    void aFileMustSetNodeIdAndRoles(String missing, String given, String value) {
        ConfigException rejected = assertThrows(ConfigException.class,
                () -> NodeConfig.of(Config.of(entries(given, value))));
        assertTrue(rejected.getMessage().contains("Missing required configuration " + missing), rejected.getMessage());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "listener.name.client.ssl.client.auth; required; 'there is no listener CLIENT; the listeners are CLIENTS,"
                + " CONTROLLER'",
        "listener.name.client.max.connections; 5; there is no listener CLIENT",
        "listener.name.clients.plain.ssl.truststore.location; x; set listener.name.clients.ssl.truststore.location",
        "listener.name.CLIENTS.ssl.client.auth; required; must be lowercase",
    })
    void aRestrictionThatNoListenerFollowsIsRejected(String name, String value, String why) {
        String message = assertThrows(ConfigException.class, () -> standalone("listeners",
                "CLIENTS://:1,CONTROLLER://:2", "listener.security.protocol.map",
                "CLIENTS:PLAINTEXT,CONTROLLER:PLAINTEXT", name, value)).getMessage();
        assertTrue(message.contains(name) && message.contains(why), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "listener.name.removed.ssl.keystore.location; x; there is no listener REMOVED",
        "listener.name.removed.ssl.client.auth; none; there is no listener REMOVED",
        "listener.name.PLAINTEXT.ssl.keystore.location; x; must be lowercase",
        "listener.name.plaintext.digest-md5.sasl.jaas.config; x; has no effect",
        "sasl.login.refresh.buffer.seconds; 120; has no effect",
        "group.min.session.timeout.ms; 2000000; no consumer can join a group",
        "log.cleaner.enable; false; grow without limit",
    })
    void harmlessSettingsWithoutEffectAreWarnedOf(String name, String value, String why) {
        List<String> warnings = standalone(name, value).warnings();
        assertEquals(1, warnings.size(), warnings.toString());
        assertTrue(warnings.get(0).contains(name) && warnings.get(0).contains(why), warnings.get(0));
    }

    @Test
    void anEmptyValueIsNeverAPath() {
        assertEquals("/x", standalone("log.dirs", "/x", "metadata.log.dir", " ").metadataLogDir());
        String why = assertThrows(ConfigException.class, () -> standalone("listener.security.protocol.map",
                "PLAINTEXT:SSL,CONTROLLER:PLAINTEXT", "ssl.truststore.location", "")).getMessage();
        assertTrue(why.contains("ssl.truststore.location is empty"), why);
    }

    /** One file may serve nodes with different roles. */
    @Test
    void anOverrideMayBeForAListenerOfOtherNodes() {
        standalone("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,INSIDE:SSL",
                "listener.name.inside.ssl.client.auth", "required");
    }

    @Test
    void settingsOfAMissingAuthorizerAreWarnedOf() {
        List<String> warnings = standalone("super.users", "User:a", "allow.everyone.if.no.acl.found", "false")
                .warnings();
        assertEquals(2, warnings.size(), warnings.toString());
        assertTrue(warnings.get(0).startsWith("super.users (here:1) has no effect"), warnings.get(0));
        assertTrue(warnings.get(1).startsWith("allow.everyone.if.no.acl.found (here:1) has no effect"),
                warnings.get(1));
        assertEquals(List.of(), standalone("super.users", "User:a", "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer").warnings());
    }

    /** Only the authorizer reads them. */
    @Test
    void superUsersAreCheckedIfThereIsAnAuthorizer() {
        standalone("super.users", "admin");
        String why = assertThrows(ConfigException.class, () -> standalone("super.users", "admin",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")).getMessage();
        assertTrue(why.contains("'admin' must have the form User:admin"), why);
    }

    private static NodeConfig standalone(String... namesAndValues) {
        List<ConfigEntry> all = new ArrayList<>(StandaloneDefaults.entries());
        all.addAll(entries(namesAndValues));
        return NodeConfig.of(Config.of(all));
    }

    private static List<ConfigEntry> entries(String... namesAndValues) {
        List<ConfigEntry> entries = new ArrayList<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            entries.add(ConfigTest.entry(namesAndValues[i], namesAndValues[i + 1]));
        }
        return entries;
    }
}
