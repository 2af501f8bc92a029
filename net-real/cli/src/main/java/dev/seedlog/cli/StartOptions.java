package dev.seedlog.cli;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Extends the node configuration options with the options specific to {@code seedlog start}. */
final class StartOptions extends NodeOptions {

    @Parameters(paramLabel = "FILE", arity = "0..1",
            description = "The server.properties file, as for kafka-server-start.")
    private @Nullable Path argument;

    @Option(names = {"-p", "--port"}, paramLabel = "PORT",
            description = "Overrides the port of the first client listener; 0 picks a free port.")
    private @Nullable Integer port;

    @Override
    @Nullable Path file() {
        Path option = super.file();
        if (argument != null && option != null) {
            throw new ConfigException("--config " + option + " and the argument " + argument
                    + " are mutually exclusive");
        }
        return argument != null ? argument : option;
    }

    @Override
    Config config(List<ConfigEntry> entries) {
        Config config = super.config(entries);
        return port == null ? config : PortOverride.apply(config, port);
    }
}
