package dev.seedlog.cli.admin;

import dev.seedlog.cli.help.Examples;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Removes values from a topic, group or broker configuration. */
@Command(name = "unset", description = "Removes configuration overrides, restoring the inherited values.")
@Examples("seedlog config unset --topic orders retention.ms")
final class ConfigUnset extends ConfigSubcommand {

    @Parameters(paramLabel = "KEY", arity = "1..*", description = "The keys to remove.")
    private List<String> keys = new ArrayList<>();

    @Override
    void run(ResourceConfigs configs) {
        configs.requireKnown(keys);
        Map<String, @Nullable String> changes = new LinkedHashMap<>();
        keys.forEach(key -> changes.put(key, null));
        print(configs.alter(changes));
        keys.stream().filter(key -> configs.source(key) != null && !configs.isSet(key))
                .forEach(key -> warn(key + " was not set on " + configs + ", so its value is unchanged"));
    }
}
