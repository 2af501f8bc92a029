package dev.seedlog.cli;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.security.JaasFile;
import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.node.migration.MigrationCheck;
import dev.seedlog.node.migration.MigrationFindings;
import dev.seedlog.node.migration.MigrationFindings.Kind;
import dev.seedlog.node.tool.ToolShard;
import dev.seedlog.real.plugin.PluginHost;
import dev.seedlog.real.plugin.SystemJaasFile;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.RecordReader;
import dev.seedlog.server.config.EffectiveBrokerConfigs;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Validates a node's configuration and then its directories, for {@code seedlog migrate check}. The configuration is
 * read in the same way as at startup, except that all problems are collected.
 */
public final class NodeInspection {

    private final MigrationFindings findings;
    private final MigrationFindings ofSettings;
    private @Nullable NodeConfig node;
    /** The configuration together with the JAAS file; null if the SASL settings are invalid. */
    private @Nullable NodeConfig secured;
    private boolean hasMetadata;

    /** Reads the configuration, and adds the problems that Seedlog has with it to {@code ofSettings}. */
    public NodeInspection(NodeOptions options, Map<String, String> environment, MigrationFindings findings,
            MigrationFindings ofSettings) {
        this.findings = findings;
        this.ofSettings = ofSettings;
        findings.attempt(Kind.OBSTACLE, () -> node = read(options.sources(environment), ofSettings));
    }

    private NodeConfig read(ConfigSources sources, MigrationFindings findings) {
        Map<String, ConfigEntry> entries = new LinkedHashMap<>();
        sources.entries().forEach(entry -> entries.put(entry.name(), entry));
        entries.values().removeIf(entry -> !findings.attempt(Kind.OBSTACLE, () -> Config.of(List.of(entry))));
        NodeConfig node = NodeConfig.withoutSasl(Config.of(List.copyOf(entries.values())),
                check -> findings.attempt(Kind.OBSTACLE, check));
        JaasFile jaas = new SystemJaasFile();
        if (findings.attempt(Kind.OBSTACLE, () -> AllowedUrls.check(node.withSasl(jaas)))) {
            secured = node.withSasl(jaas);
        }
        for (PluginConfig plugin : secured == null ? node.buildersAndPolicies() : secured.plugins()) {
            checkPlugin(plugin, findings);
        }
        sources.warnings().forEach(text -> findings.add(Kind.CHANGE, text));
        node.warnings().forEach(text -> findings.add(Kind.CHANGE, text));
        return node;
    }

    private static void checkPlugin(PluginConfig plugin, MigrationFindings findings) {
        if (!findings.attempt(Kind.OBSTACLE, () -> PluginHost.verify(plugin)) || !plugin.hasCustomClass()) {
            return;
        }
        findings.add(Kind.NOT_CHECKED, "The behavior of the " + plugin + ": its classes were found, but not run");
        if (plugin.kind() == PluginConfig.Kind.PRINCIPAL_BUILDER) {
            findings.add(Kind.CHANGE, "Seedlog forwards principals in Kafka's default format. If your principal builder"
                    + " serializes them differently, admin requests fail between Kafka nodes and Seedlog nodes");
        }
    }

    private void checkDynamicPluginSettings(MetadataImage image) {
        if (secured != null) {
            secured.sasl().pluginToReloadFor(secured.sasl(new EffectiveBrokerConfigs(secured).of(image.configs())))
                    .ifPresent(plugin -> ofSettings.add(Kind.OBSTACLE, "The " + plugin + " has dynamic settings, which"
                            + " Seedlog would ignore. Move them to the configuration file"));
        }
    }

    /** The id of the node; null if its configuration cannot be read. */
    public @Nullable Integer nodeId() {
        return node == null ? null : node.nodeId();
    }

    /**
     * Checks the directories.
     *
     * @param withoutMetadata the weight of the finding that they have no metadata
     * @throws IOException if the check itself fails
     */
    public void run(MigrationCheck check, Kind withoutMetadata) throws IOException {
        NodeConfig config = node;
        if (config == null) {
            findings.add(Kind.NOT_CHECKED, "The directories, until the configuration can be read");
            return;
        }
        OfflineTool.run("check", config, (env, control) -> new ToolShard(() -> {
            Codecs codecs = new Codecs(CodecInstances.fastest());
            findings.attempt(Kind.OBSTACLE, () -> {
                MetadataImage image = check.checkNode(env, new RecordReader(codecs), config);
                hasMetadata = !image.features().finalized().isEmpty();
                ofSettings.attempt(Kind.OBSTACLE, () -> checkDynamicPluginSettings(image));
            });
            codecs.close();
            control.stopped();
        }));
        if (!hasMetadata) {
            findings.add(withoutMetadata, "The directory " + config.metadataLogDir() + " has no readable metadata. Run"
                    + " this command on the node's host, as its user and with its --config. For a new node, specify the"
                    + " cluster with -b");
        }
    }
}
