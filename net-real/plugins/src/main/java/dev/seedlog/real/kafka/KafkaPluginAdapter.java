package dev.seedlog.real.kafka;

import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.env.plugin.Plugin;
import dev.seedlog.real.plugin.PluginAdapter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** The entry point of the module, which {@link java.util.ServiceLoader} finds. */
public final class KafkaPluginAdapter implements PluginAdapter {

    @Override
    public void verify(PluginConfig config) {
        Class<?> type = switch (config.kind()) {
            case SASL_SERVER, SASL_CLIENT -> AuthenticateCallbackHandler.class;
            case PRINCIPAL_BUILDER -> KafkaPrincipalBuilder.class;
            case CREATE_TOPIC_POLICY -> CreateTopicPolicy.class;
            case ALTER_CONFIG_POLICY -> AlterConfigPolicy.class;
        };
        config.customClassKeys().forEach(key -> PluginClasses.find(config.settings().getRequiredString(key), type));
    }

    @Override
    public Plugin load(PluginConfig config) {
        verify(config);
        return switch (config.kind()) {
            case SASL_SERVER -> new CallbackSaslServer(config);
            case SASL_CLIENT -> new CallbackSaslClient(config);
            case PRINCIPAL_BUILDER -> new PrincipalBuilderAdapter(config);
            case CREATE_TOPIC_POLICY, ALTER_CONFIG_POLICY -> new PolicyAdapter(config);
        };
    }

    @Override
    public Map<String, Map<String, String>> readConfigs(String className, Map<String, String> parameters,
            Map<String, Set<String>> keysByPath) {
        try (ConfigProvider provider = PluginClasses.create(className, ConfigProvider.class)) {
            provider.configure(parameters);
            Map<String, Map<String, String>> values = new HashMap<>();
            keysByPath.forEach((path, keys) -> values.put(path, new HashMap<>(provider.get(path, keys).data())));
            return values;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
