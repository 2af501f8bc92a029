package dev.seedlog.cli.admin;

import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.help.Examples;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sets values in a topic, group or broker configuration. */
@Command(name = "set", description = "Sets configurations atomically. They take effect without a restart.")
@Examples({"seedlog config set --topic orders retention.ms=86400000",
    "seedlog config set --group workers share.auto.offset.reset=earliest",
    "seedlog config set --cluster message.max.bytes=2000000"})
final class ConfigSet extends ConfigSubcommand {

    @Parameters(paramLabel = "KEY=VALUE", arity = "1..*", description = "The new values.")
    private List<String> entries = new ArrayList<>();

    @Option(names = "--force", description = "Also sends keys that are unknown, such as those of a plugin.")
    private boolean force;

    private final Map<String, @Nullable String> values = new LinkedHashMap<>();

    @Override
    protected void validate() {
        for (String entry : entries) {
            String[] parts = entry.split("=", 2);
            if (parts.length < 2) {
                throw CommandFailure.usage("'" + entry + "' is not KEY=VALUE; a topic is named with --topic");
            }
            values.put(parts[0], parts[1]);
        }
        super.validate();
    }

    @Override
    void run(ResourceConfigs configs) {
        if (!force) {
            configs.requireKnown(values.keySet());
        }
        print(configs.alter(values));
        configs.warningsOn(values).forEach(this::warn);
    }
}
