package dev.seedlog.cli;

import dev.seedlog.base.AgronaAccess;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.node.NodeConfig;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command line options for a node's configuration. */
public class NodeOptions {

    @Option(names = {"-c", "--config"}, paramLabel = "FILE", description = "The server.properties file.")
    private @Nullable Path configFile;

    @Option(names = {"-o", "--override"}, paramLabel = "KEY=VALUE", arity = "1",
            completionCandidates = SettingNames.class,
            description = "Sets a configuration property; repeatable.")
    private List<String> overrides = new ArrayList<>();

    @Option(names = {"-d", "--dir"}, paramLabel = "DIR",
            description = "The data directory, instead of log.dirs; created if it does not exist.")
    private @Nullable Path dataDirectory;

    /** Sets one of the options above without picocli. Returns false if the option is unknown or must not repeat. */
    final boolean trySet(String option, String value) {
        if (option.equals("--override")) {
            overrides.add(value);
        } else if (option.equals("--config") && configFile == null) {
            configFile = Path.of(value);
        } else if (option.equals("--dir") && dataDirectory == null) {
            dataDirectory = Path.of(value);
        } else {
            return false;
        }
        return true;
    }

    /** The file server.properties, if there is one. */
    @Nullable Path file() {
        return configFile;
    }

    /** Whether any of these options is given. */
    public boolean isGiven() {
        return file() != null || dataDirectory != null || !overrides.isEmpty();
    }

    /** Reads the entries of all sources. */
    ConfigSources sources(Map<String, String> environment) {
        AgronaAccess.verify();
        return ConfigSources.read(file(), environment, overrides, dataDirectory);
    }

    /** Validates the entries of all sources. */
    Config config(List<ConfigEntry> entries) {
        return Config.of(entries);
    }

    /**
     * Reads and validates the configuration, prints warnings to {@code err}, and prepares the directories.
     *
     * @throws dev.seedlog.base.config.ConfigException if the configuration is invalid
     * @throws IllegalStateException if a JVM option for Agrona is missing
     */
    NodeConfig configure(Map<String, String> environment, PrintWriter err) {
        NodeConfig node = read(environment, err);
        prepare(node, node.clusterId().isPresent() && Formatter.formatted(node).isEmpty(), err);
        return node;
    }

    /** Like {@link #configure}, but does not touch the directories. */
    NodeConfig read(Map<String, String> environment, PrintWriter err) {
        ConfigSources sources = sources(environment);
        NodeConfig node = NodeConfig.withoutSasl(config(sources.entries()));
        sources.warnings().forEach(warning -> err.println("warning: " + warning));
        node.warnings().forEach(warning -> err.println("warning: " + warning));
        err.flush();
        return node;
    }

    /**
     * Prepares the directories, and prints warnings to {@code err}.
     *
     * @param isNewNode whether the user has declared the node as new, so that missing directories are created
     */
    void prepare(NodeConfig node, boolean isNewNode, PrintWriter err) {
        DataDirectories.prepare(node, dataDirectory != null, isNewNode)
                .forEach(problem -> err.println("warning: " + problem));
        err.flush();
    }
}
