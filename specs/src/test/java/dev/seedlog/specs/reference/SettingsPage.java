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

/** The reference of settings, from {@code keys.tsv} and the rules for changes at run time. */
final class SettingsPage {

    private static final String OWN_PREFIX = "seedlog.";

    private SettingsPage() {
    }

    static String text() {
        List<ConfigKey> ofNodes = implemented(ConfigDefinition.BROKER);
        return """
                # Settings

                Settings have the names, types and defaults of Apache Kafka 4.4. A node reads them from the file
                `server.properties`, from variables such as `KAFKA_NUM_PARTITIONS`, and from `--override`.
                The later source has precedence.

                The column "at run time" says where `seedlog config set` or `kafka-configs` can change a setting:

                - **cluster**: for all brokers, or for one.
                - **broker**: for one broker.
                - **listener**: for one broker, with the prefix `listener.name.NAME.` before the key.
                - **no**: the node must be restarted.

                Contents: [Seedlog's own](#seedlogs-own), [nodes](#nodes), [topics](#topics), [groups](#groups),
                [client metrics](#client-metrics), [not implemented](#not-implemented).

                ## Seedlog's own

                %s
                ## Nodes

                %s
                ## Topics

                All of them can change at run time.
                A topic without its own value has that of the first node setting that is set.

                %s
                ## Groups

                A consumer, share or streams group can [override](../guides/groups.md#per-group-configuration) these,
                within the node's limits, such as `group.consumer.min.session.timeout.ms`.

                %s
                ## Client metrics

                These describe a subscription to the metrics of clients (KIP-714).

                %s
                ## Not implemented

                These keys of Kafka have no effect. A node warns at its start if one has another value than its default.
                It does not start if the key names a plugin or a security rule, which would then be missing.

                Nodes:%s

                Topics:%s

                Groups:%s
                """.formatted(
                tableOfNodes(ofNodes.stream().filter(key -> key.name().startsWith(OWN_PREFIX)).toList()),
                tableOfNodes(ofNodes.stream().filter(key -> !key.name().startsWith(OWN_PREFIX)).toList()),
                tableOfOverrides(ConfigDefinition.TOPIC), tableOfOverrides(ConfigDefinition.GROUP),
                table(implemented(ConfigDefinition.CLIENT_METRICS), "at run time", key -> "yes"),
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
        return table(keys, "at run time", SettingsPage::atRunTime);
    }

    private static String tableOfOverrides(ConfigDefinition definition) {
        return table(implemented(definition), "node settings",
                key -> key.synonyms().stream().map(synonym -> code(synonym.name())).collect(joining(", ")));
    }

    private static String atRunTime(ConfigKey key) {
        if (DynamicBrokerKeys.canChange(key.name())) {
            return key.updateMode() == ConfigUpdateMode.CLUSTER_WIDE ? "cluster" : "broker";
        }
        return DynamicBrokerKeys.canChange(ListenerKey.PREFIX + "name." + key.name()) ? "listener" : "no";
    }

    private static String table(List<ConfigKey> keys, String title, Function<ConfigKey, String> column) {
        return row("key", "type", "default", title, "what it does") + "|---|---|---|---|---|\n" + keys.stream()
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
