package dev.seedlog.specs.broker.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.request.Principal;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.simworld.plugin.SimulatedPlugins;
import dev.seedlog.specs.broker.SingleNodeSaslListeners;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DescribeAclsRequest;
import dev.seedlog.wire.message.DescribeAclsResponse;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslAuthenticateResponse;
import dev.seedlog.wire.message.SaslHandshakeRequest;
import dev.seedlog.wire.message.SaslHandshakeResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Authentication that completes on a plugin's thread: Kerberos, and custom principal builders. */
class PluginAuthenticationTest extends SingleNodeTest {

    private static final String JAAS = "listener.name.clients.gssapi.sasl.jaas.config";
    private static final String MODULE = SaslMechanism.GSSAPI.loginModule() + " required";
    private static final String RULES = "sasl.kerberos.principal.to.local.rules";

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        SingleNodeSaslListeners.addTo(builder).config(JAAS, MODULE + ";")
                .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .config("super.users", "User:ANONYMOUS;User:admin");
    }

    @Test
    void requestsThatArriveDuringAuthenticationWaitForItsResult() {
        assertEquals(ErrorCode.NONE, listAclsAs("admin/host@SIM"));
        assertEquals(ErrorCode.CLUSTER_AUTHORIZATION_FAILED, listAclsAs("alice@SIM"));
        assertEquals(ErrorCode.SASL_AUTHENTICATION_FAILED, listAclsAs("forbidden@SIM"));
    }

    @Test
    void onlyMappedRealmsCanAuthenticate() {
        assertEquals(ErrorCode.SASL_AUTHENTICATION_FAILED, listAclsAs("admin@OTHER"));
        assertEquals(ErrorCode.NONE, listAclsAs("admin@SIM"));
        assertEquals(ErrorCode.NONE, alter(RULES, "RULE:[1:$1@$0](.*@OTHER)s/@.*//L").error());
        cluster.runFor(Duration.ofSeconds(1));
        assertEquals(ErrorCode.NONE, listAclsAs("Admin@OTHER"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnavailablePluginDisconnectsWithoutAFatalError(boolean hangs) {
        disruptPlugins(hangs ? 6 : 0, !hangs);
        assertEquals(ErrorCode.NETWORK_EXCEPTION, listAclsAs("admin@SIM"));
        // The result of the call that timed out arrives meanwhile.
        cluster.runFor(Duration.ofSeconds(5));
        assertEquals(ErrorCode.NONE, listAclsAs("admin@SIM"));
    }

    @Test
    void aPrincipalBuilderReplacesTheMappingRules() {
        restartWith("principal.builder.class", SimulatedPlugins.CLASS_NAME, RULES, "RULE:[1:nobody]");
        assertEquals(ErrorCode.NONE, listAclsAs("alias-admin@SIM"));
    }

    @Test
    void aListenerWithoutSaslServesNothingUntilThePrincipalIsBuilt() {
        restartWith("listener.name.nodes.principal.builder.class", SimulatedPlugins.CLASS_NAME);
        for (boolean fails : List.of(false, true)) {
            disruptPlugins(1, fails);
            WireClient plaintext = cluster.connect(new HostPort(node.host(), 9094));
            sendListAcls(plaintext);
            cluster.runFor(Duration.ofSeconds(1));
            assertFalse(plaintext.hasResponse() || plaintext.isClosed());
            assertEquals(fails, plaintext.tryReceive(Api.DESCRIBE_ACLS, 1, DescribeAclsResponse::read) == null);
        }
    }

    @Test
    void pluginsCannotBeChangedDynamically() {
        restartWith("principal.builder.class", SimulatedPlugins.CLASS_NAME);
        assertEquals(ErrorCode.NONE, listAclsAs("admin@SIM"));
        Map.of(JAAS, MODULE + " keyTab=other;", "sasl.kerberos.kinit.cmd", "/bin/evil",
                "listener.name.clients.plain.sasl.server.callback.handler.class", "org.example.Evil",
                "principal.builder.class",
                "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder")
                .forEach((name, value) -> assertTrue(alter(name, value).message().contains("dynamically"), name));
    }

    @Test
    void onlyUsersMayHaveDelegationTokens() {
        assertTrue(new Principal("User", "admin").mayHaveDelegationTokens());
        assertFalse(new Principal("Service", "admin").mayHaveDelegationTokens());
    }

    private void disruptPlugins(int lookupSeconds, boolean fails) {
        cluster.world().network().disruptDns(node.machine(), Nanos.ofSeconds(lookupSeconds), fails, Nanos.ofSeconds(1));
    }

    private AdminCall.Response<Void> alter(String name, String value) {
        short version = 1;
        var result = client.call(Api.INCREMENTAL_ALTER_CONFIGS, version,
                ConfigCalls.alterBroker(1, Map.of(name, value)).request(version), IncrementalAlterConfigsResponse::read)
                .responses().get(0);
        return AdminCall.Response.failed(result.errorCode(), result.errorMessage());
    }

    /** Sends the whole exchange and a request on a new connection without waiting, and returns the first error. */
    private ErrorCode listAclsAs(String principal) {
        client = node.connect();
        client.send(Api.SASL_HANDSHAKE, 1, SaslHandshakeRequest.builder().mechanism("GSSAPI").build());
        List<byte[]> messages = List.of(SimulatedPlugins.ticket(principal), SimulatedPlugins.confirmation());
        messages.forEach(message -> client.send(Api.SASL_AUTHENTICATE, 2,
                SaslAuthenticateRequest.builder().authBytes(BufferSlice.of(message)).build()));
        sendListAcls(client);
        assertEquals(0, client.receive(Api.SASL_HANDSHAKE, 1, SaslHandshakeResponse::read).errorCode());
        for (int i = 0; i < messages.size(); i++) {
            var response = client.tryReceive(Api.SASL_AUTHENTICATE, 2, SaslAuthenticateResponse::read);
            if (response == null || response.errorCode() != 0) {
                client.awaitClosed();
                assertFalse(client.hasResponse());
                return response == null ? ErrorCode.NETWORK_EXCEPTION : ErrorCode.forCode(response.errorCode());
            }
        }
        return ErrorCode.forCode(client.receive(Api.DESCRIBE_ACLS, 1, DescribeAclsResponse::read).errorCode());
    }

    private static void sendListAcls(WireClient client) {
        byte any = 1;
        client.send(Api.DESCRIBE_ACLS, 1, DescribeAclsRequest.builder().resourceTypeFilter(any).patternTypeFilter(any)
                .operation(any).permissionType(any).build());
    }
}
