package dev.seedlog.cli.admin;

import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Removes configurations. */
@Command(name = "unset", description = "Removes configurations, so that the next weaker source applies again.")
final class ConfigUnset extends ClientCommand {

    @Parameters(paramLabel = "KEY", arity = "1..*", description = "The keys to remove.")
    private List<String> keys = new ArrayList<>();

    @Mixin
    private ConfigOptions resource = new ConfigOptions();

    @Override
    protected void validate() {
        resource.validate();
    }

    @Override
    protected void run(ClientSession session) {
        ResourceConfigs configs = resource.describe(session);
        configs.requireKnown(keys);
        Map<String, @Nullable String> changes = new LinkedHashMap<>();
        keys.forEach(key -> changes.put(key, null));
        print(configs.alter(changes));
        keys.stream().filter(key -> configs.source(key) != null && !configs.isSet(key))
                .forEach(key -> warn(key + " was not set on " + configs + ", so its value stays"));
    }
}
