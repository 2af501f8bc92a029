package dev.seedlog.cli.admin;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sets configurations. */
@Command(name = "set", description = {"Sets configurations, all or none. They take effect without a restart.",
    "Example: seedlog config set --topic orders retention.ms=86400000"})
final class ConfigSet extends ConfigSubcommand {

    @Parameters(paramLabel = "KEY=VALUE", arity = "1..*", description = "The new values.")
    private Map<String, String> values = new LinkedHashMap<>();

    @Option(names = "--force", description = "Also sends keys that are unknown, such as those of a plugin.")
    private boolean force;

    @Override
    void run(ResourceConfigs configs) {
        if (!force) {
            configs.requireKnown(values.keySet());
        }
        print(configs.alter(new LinkedHashMap<String, @Nullable String>(values)));
    }
}
