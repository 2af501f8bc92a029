package dev.seedlog.real.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.JaasEntry;
import dev.seedlog.base.config.PropertiesParser;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.env.plugin.PluginException;
import dev.seedlog.env.plugin.SaslPlugin;
import dev.seedlog.real.plugin.PluginAdapter;
import dev.seedlog.real.plugin.PluginHost;
import dev.seedlog.real.plugin.PluginSecrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs both sides of each mechanism against each other. The check "plugins" of ci/full tests real nodes. */
class CallbackHandlersTest {

    private static final String SERVER_HANDLER = "sasl.server.callback.handler.class";
    private static final long EXPIRY_MILLIS = 32_000_000_000_000L;

    /** Supplies and expects the secret in its login module's options. */
    public static final class Handler implements AuthenticateCallbackHandler {
        private String secret;

        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> modules) {
            assertEquals(0.8, configs.get("sasl.login.refresh.window.factor"));
            assertEquals("kept", configs.get("plugin.setting"));
            secret = (String) modules.get(0).getOptions().get("secret");
        }

        @Override
        public void handle(Callback[] callbacks) throws IOException {
            for (Callback callback : callbacks) {
                if (callback instanceof NameCallback name) {
                    name.setName("alice");
                } else if (callback instanceof PasswordCallback password) {
                    password.setPassword(secret.toCharArray());
                } else if (callback instanceof PlainAuthenticateCallback plain) {
                    plain.authenticated(secret.equals(new String(plain.password())));
                } else if (callback instanceof ScramCredentialCallback scram) {
                    scram.scramCredential(formatter().generateCredential(secret, 4_096));
                } else if (callback instanceof OAuthBearerTokenCallback login) {
                    login.token(token());
                } else if (callback instanceof OAuthBearerValidatorCallback validator) {
                    validator.token(token());
                    if (!validator.tokenValue().equals(secret)) {
                        validator.error("invalid_token", null, null);
                    }
                }
            }
        }

        private OAuthBearerToken token() {
            return new BasicOAuthBearerToken(secret, Set.of(), EXPIRY_MILLIS, "alice", null);
        }

        private static ScramFormatter formatter() throws IOException {
            try {
                return new ScramFormatter(ScramMechanism.SCRAM_SHA_256);
            } catch (NoSuchAlgorithmException e) {
                throw new IOException(e);
            }
        }

        @Override
        public void close() {
        }
    }

    private static PluginConfig config(SaslMechanism mechanism, String key, String className, String secret) {
        return new PluginConfig(
                key.equals(SERVER_HANDLER) ? PluginConfig.Kind.SASL_SERVER : PluginConfig.Kind.SASL_CLIENT,
                "A", mechanism, List.of(new JaasEntry(mechanism.loginModule(), Map.of("secret", secret))),
                Config.of(PropertiesParser.parse("plugin.setting=kept\n" + key + "=" + className, "the test")));
    }

    private static SaslPlugin.Identity authenticate(SaslMechanism mechanism, String clientKey, String secret)
            throws PluginException {
        PluginAdapter adapter = new KafkaPluginAdapter();
        String handler = Handler.class.getName();
        SaslPlugin server = (SaslPlugin) adapter.load(config(mechanism, SERVER_HANDLER, handler, "right"));
        SaslPlugin client = (SaslPlugin) adapter.load(config(mechanism, clientKey, handler, secret));
        try {
            SaslPlugin.Session accepting = server.start("host");
            SaslPlugin.Session initiating = client.start("host");
            SaslPlugin.Step step = SaslPlugin.Step.of(null, false, null);
            while (!step.isComplete()) {
                step = accepting.evaluate(initiating.evaluate(step.replyBytes()).replyBytes());
            }
            return step.identity();
        } finally {
            client.close();
            server.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"PLAIN, sasl.client.callback.handler.class", "SCRAM_SHA_256, sasl.client.callback.handler.class",
        "OAUTHBEARER, sasl.login.callback.handler.class"})
    void handlersSupplyAndVerifyCredentials(SaslMechanism mechanism, String clientKey) throws PluginException {
        long expiry = mechanism == SaslMechanism.OAUTHBEARER ? EXPIRY_MILLIS : Long.MAX_VALUE;
        assertEquals(new SaslPlugin.Identity("alice", "", expiry), authenticate(mechanism, clientKey, "right"));
        PluginException failure =
                assertThrows(PluginException.class, () -> authenticate(mechanism, clientKey, "wrong"));
        assertTrue(failure.getMessage().endsWith("rejected the credentials"), failure.getMessage());
    }

    @ParameterizedTest
    @CsvSource({"org.example.Missing, was not found; add its jar to CLASSPATH", "java.lang.String, does not implement"})
    void anUnusableClassIsNamed(String className, String problem) {
        String message = assertThrows(ConfigException.class,
                () -> PluginHost.verify(config(SaslMechanism.PLAIN, SERVER_HANDLER, className, "x"))).getMessage();
        assertTrue(message.contains("PLAIN server for listener A: class " + className + " " + problem), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {"PLAIN;|alice|MARKED", "OAUTHBEARER;n,,^auth=Bearer MARKED^^",
        "SCRAM_SHA_256;c=biws,r=nonce,p=MARKED"})
    void theCredentialOfTheCurrentClientIsRedacted(SaslMechanism mechanism, String message) throws PluginException {
        SaslPlugin server = (SaslPlugin) new KafkaPluginAdapter()
                .load(config(mechanism, SERVER_HANDLER, Handler.class.getName(), "right"));
        try {
            server.start("host")
                    .evaluate(message.replace('|', '\0').replace('^', '\1').getBytes(StandardCharsets.UTF_8));
        } catch (PluginException e) {
            assertFalse(e.getMessage().contains("MARKED"));
        }
        assertEquals("alice sent (hidden)", PluginSecrets.redact("alice sent MARKED"));
        new PluginSecrets().hideDuringCall();
    }
}
