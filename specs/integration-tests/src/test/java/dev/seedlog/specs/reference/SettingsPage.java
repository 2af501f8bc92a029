package dev.seedlog.specs.reference;

import static java.util.stream.Collectors.joining;

import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ConfigUpdateMode;
import dev.seedlog.base.config.ListenerKey;
import dev.seedlog.server.config.DynamicBrokerKeys;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** Generates the settings reference from {@code keys.tsv} and the rules for dynamic updates. */
final class SettingsPage {

    private static final String OWN_PREFIX = "seedlog.";

    private static final String TEMPLATE = """
            # Settings

            Seedlog uses the setting names, types and defaults of Apache Kafka 4.4, with
            [a few differences](kafka-differences.md#configuration). In increasing order of precedence, a node reads
            settings from `server.properties`, environment variables such as `KAFKA_NUM_PARTITIONS`, and
            `--override` options.

            The "Dynamic update" column shows whether `seedlog config set` or `kafka-configs` can change a setting
            without a restart:

            - **cluster**: You can change the setting for all brokers or for an individual broker.
            - **broker**: You can change the setting for an individual broker.
            - **listener**: You can change the setting for an individual broker's listener, by adding the prefix
              `listener.name.NAME.` to the setting name.
            - **no**: Changing the setting requires a restart.

            Contents: [Seedlog-specific settings](#seedlog-specific-settings), [nodes](#nodes), [topics](#topics),
            [groups](#groups), [client metrics](#client-metrics), [not implemented](#not-implemented).

            ## Seedlog-specific settings

            %s
            ## Nodes

            %s
            ## Topics

            All topic settings can be changed without a restart. If a topic does not override a setting, the value
            comes from the first configured node setting in the "Inherited from" column.

            %s
            ## Groups

            A consumer, share or streams group can [override](../guides/groups.md#per-group-configuration) these
            settings within the limits configured on the node, such as `group.consumer.min.session.timeout.ms`.

            %s
            ## Client metrics

            These settings define a client metrics subscription (KIP-714).

            %s
            ## Not implemented

            The following Kafka settings [have no effect](../design/execution.md#settings-without-an-effect). A node
            logs a warning at startup if any of them has a non-default value. Settings that would be unsafe to ignore,
            such as unsupported security plugins, [prevent startup](../design/execution.md#kafka-configurations).

            Nodes:%s

            Topics:%s

            Groups:%s
            """;

    private SettingsPage() {
    }

    static String text() {
        List<ConfigKey> ofNodes = implemented(ConfigDefinition.BROKER);
        return TEMPLATE.formatted(
                tableOfNodes(ofNodes.stream().filter(key -> key.name().startsWith(OWN_PREFIX)).toList()),
                tableOfNodes(ofNodes.stream().filter(key -> !key.name().startsWith(OWN_PREFIX)).toList()),
                tableOfOverrides(ConfigDefinition.TOPIC), tableOfOverrides(ConfigDefinition.GROUP),
                table(implemented(ConfigDefinition.CLIENT_METRICS), "Dynamic update", key -> "yes"),
                notImplemented(ConfigDefinition.BROKER), notImplemented(ConfigDefinition.TOPIC),
                notImplemented(ConfigDefinition.GROUP));
    }

    private static List<ConfigKey> implemented(ConfigDefinition definition) {
        return definition.keys().stream().filter(ConfigKey::implemented).toList();
    }

    private static String notImplemented(ConfigDefinition definition) {
        return definition.keys().stream().filter(key -> !key.implemented()).map(key -> code(key.name()))
                .collect(joining(",\n", "\n", "."));
    }

    private static String tableOfNodes(List<ConfigKey> keys) {
        return table(keys, "Dynamic update", SettingsPage::atRunTime);
    }

    private static String tableOfOverrides(ConfigDefinition definition) {
        return table(implemented(definition), "Inherited from",
                key -> key.synonyms().stream().map(synonym -> code(synonym.name())).collect(joining(", ")));
    }

    private static String atRunTime(ConfigKey key) {
        if (DynamicBrokerKeys.canChange(key.name())) {
            return key.updateMode() == ConfigUpdateMode.CLUSTER_WIDE ? "cluster" : "broker";
        }
        return DynamicBrokerKeys.canChange(ListenerKey.PREFIX + "name." + key.name()) ? "listener" : "no";
    }

    private static String table(List<ConfigKey> keys, String title, Function<ConfigKey, String> column) {
        return row("Setting", "Type", "Default", title, "Description") + "|---|---|---|---|---|\n" + keys.stream()
                .map(key -> row(code(key.name()), key.type().name().toLowerCase(Locale.ROOT), defaultOf(key),
                        column.apply(key), key.documentation().replaceAll("[*_<$\\\\]", "\\\\$0")))
                .collect(joining());
    }

    private static String defaultOf(ConfigKey key) {
        String text = key.defaultText();
        return text == null ? "not set" : text.isEmpty() ? "empty" : code(text);
    }

    private static String row(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(joining(" | ", "| ", " |\n"));
    }

    private static String code(String text) {
        return "`" + text + "`";
    }
}
