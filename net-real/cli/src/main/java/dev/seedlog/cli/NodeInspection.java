package dev.seedlog.cli;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.node.migration.MigrationCheck;
import dev.seedlog.node.migration.MigrationFindings;
import dev.seedlog.node.migration.MigrationFindings.Kind;
import dev.seedlog.node.tool.ToolShard;
import dev.seedlog.real.plugin.PluginHost;
import dev.seedlog.real.plugin.SystemJaasFile;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.RecordReader;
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
    private @Nullable NodeConfig node;
    private boolean hasMetadata;

    /** Reads the configuration, and adds the problems that Seedlog has with it to {@code ofSettings}. */
    public NodeInspection(NodeOptions options, Map<String, String> environment, MigrationFindings findings,
            MigrationFindings ofSettings) {
        this.findings = findings;
        findings.attempt(Kind.OBSTACLE, () -> node = read(options.sources(environment), ofSettings));
    }

    private static NodeConfig read(ConfigSources sources, MigrationFindings findings) {
        Map<String, ConfigEntry> entries = new LinkedHashMap<>();
        sources.entries().forEach(entry -> entries.put(entry.name(), entry));
        entries.values().removeIf(entry -> !findings.attempt(Kind.OBSTACLE, () -> Config.of(List.of(entry))));
        NodeConfig node = NodeConfig.withoutSasl(Config.of(List.copyOf(entries.values())),
                check -> findings.attempt(Kind.OBSTACLE, check));
        findings.attempt(Kind.OBSTACLE, () -> {
            NodeConfig secured = node.withSasl(new SystemJaasFile());
            secured.plugins().forEach(plugin -> checkPlugin(plugin, findings));
            AllowedUrls.check(secured);
        });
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
            findings.attempt(Kind.OBSTACLE, () -> hasMetadata =
                    !check.checkNode(env, new RecordReader(codecs), config).features().finalized().isEmpty());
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
