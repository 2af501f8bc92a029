package dev.seedlog.real.kafka;

import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.env.plugin.PluginException;
import dev.seedlog.env.plugin.PolicyPlugin;
import dev.seedlog.real.plugin.PluginSecrets;
import java.util.HashMap;
import java.util.Objects;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** Runs a {@link CreateTopicPolicy} or an {@link AlterConfigPolicy}. */
final class PolicyAdapter implements PolicyPlugin {

    /** A response can contain thousands of messages. */
    private static final int MAX_MESSAGE_LENGTH = 1_000;

    private final PluginInstances<Configurable> policies;

    PolicyAdapter(PluginConfig config) {
        String className = config.settings().getRequiredString(config.customClassKeys().get(0));
        policies = new PluginInstances<>(() -> {
            Configurable policy = PluginClasses.create(className, Configurable.class);
            policy.configure(PluginSettings.originals(config));
            return policy;
        });
    }

    @Override
    public PolicyPlugin.Outcome validate(PolicyPlugin.Change change) throws PluginException {
        Configurable policy = policies.acquire();
        try {
            if (change instanceof PolicyPlugin.TopicCreation topic) {
                ((CreateTopicPolicy) policy).validate(new CreateTopicPolicy.RequestMetadata(topic.name(),
                        topic.partitions(), topic.replicationFactor(), topic.assignments(), topic.configs()));
            } else {
                PolicyPlugin.ConfigUpdate update = (PolicyPlugin.ConfigUpdate) change;
                PluginSecrets secrets = new PluginSecrets();
                update.configs().forEach(secrets::add);
                secrets.hideDuringCall();
                ((AlterConfigPolicy) policy).validate(new AlterConfigPolicy.RequestMetadata(
                        new ConfigResource(ConfigResource.Type.forId(update.resourceType()), update.resourceName()),
                        new HashMap<>(update.configs())));
            }
            return PolicyPlugin.Outcome.ALLOWED;
        } catch (ApiException e) {
            return rejection(Errors.forException(e), e);
        } catch (org.apache.kafka.common.config.ConfigException e) {
            return rejection(Errors.INVALID_CONFIG, e);
        } finally {
            policies.release(policy);
        }
    }

    private static PolicyPlugin.Outcome rejection(Errors error, RuntimeException reason) {
        String message = Objects.requireNonNullElse(reason.getMessage(), error.message());
        return new PolicyPlugin.Outcome(error.code(),
                message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH)));
    }

    @Override
    public void close() {
        policies.close();
    }
}
