package dev.seedlog.metadata.change;

import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ConfigType;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.ClusterMinIsr;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.security.QuotaEntity;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reports configuration and quota changes as log events. Values that may be secret are hidden. */
final class SettingChanges {

    private static final String HIDDEN = "[hidden]";
    private static final String NOT_SET = "default";

    private SettingChanges() {
    }

    /** Passes on the changes, but not all settings when the metadata is loaded. */
    static void forEachChange(MetadataDelta delta, Consumer<MetadataChange> listener) {
        if (delta.before().isEmpty()) {
            return;
        }
        for (ConfigResource resource : delta.configs()) {
            if (resource.equals(BalancerImage.RESOURCE)) {
                compare(Subject.THIS_NODE, "Balancer", BalancerImage.of(delta.before()).goals(),
                        BalancerImage.of(delta.after()).goals(), true, listener);
                continue;
            }
            if (resource.equals(ClusterMinIsr.RESOURCE)) {
                compare(Subject.THIS_NODE, "Cluster-wide setting", minIsr(delta.before()), minIsr(delta.after()), true,
                        listener);
                continue;
            }
            boolean isShown = resource.type() != ConfigResource.BROKER;
            compare(subject(resource), name(resource), delta.before().configs().of(resource),
                    delta.after().configs().of(resource),
                    isShown, listener);
        }
        if (delta.before().security().quotas() != delta.after().security().quotas()) {
            TreeSet<QuotaEntity> entities = new TreeSet<>(delta.before().security().quotas().keySet());
            entities.addAll(delta.after().security().quotas().keySet());
            for (QuotaEntity entity : entities) {
                compare(Subject.QUOTAS, "Quota of " + entity, delta.before().security().quotas().get(entity),
                        delta.after().security().quotas().get(entity), true, listener);
            }
        }
    }

    private static Map<String, ClusterMinIsr> minIsr(MetadataImage image) {
        return Collections.singletonMap(ClusterMinIsr.KEY, ClusterMinIsr.of(image.configs()));
    }

    private static void compare(Subject subject, String name, @Nullable Map<String, ?> before,
            @Nullable Map<String, ?> after,
            boolean isShown,
            Consumer<MetadataChange> listener) {
        Map<String, ?> was = before == null ? Collections.emptyMap() : before;
        Map<String, ?> is = after == null ? Collections.emptyMap() : after;
        TreeSet<String> keys = new TreeSet<>(was.keySet());
        keys.addAll(is.keySet());
        for (String key : keys) {
            if (!Objects.equals(was.get(key), is.get(key))) {
                boolean secret = !isShown && isSecret(key);
                listener.accept(new MetadataChange.OfSetting(subject, name, key, shown(was.get(key), secret),
                        shown(is.get(key), secret)));
            }
        }
    }

    private static String shown(@Nullable Object value, boolean secret) {
        if (value == null) {
            return NOT_SET;
        }
        return secret ? HIDDEN : value.toString();
    }

    /** Unknown keys belong to plugins and may be secret. */
    private static boolean isSecret(String key) {
        Optional<ConfigKey> known = ConfigDefinition.BROKER.find(key);
        return known.isEmpty() || known.get().type() == ConfigType.PASSWORD;
    }

    private static String name(ConfigResource resource) {
        return switch (resource.type()) {
            case ConfigResource.TOPIC -> "Topic " + resource.name();
            case ConfigResource.BROKER -> resource.name().isEmpty() ? "All brokers" : "Broker " + resource.name();
            case ConfigResource.GROUP -> "Group " + resource.name();
            default -> "Client metrics " + resource.name();
        };
    }

    private static Subject subject(ConfigResource resource) {
        return switch (resource.type()) {
            case ConfigResource.TOPIC -> Subject.topic(resource.name());
            case ConfigResource.GROUP -> Subject.group(resource.name());
            default -> Subject.THIS_NODE;
        };
    }
}
