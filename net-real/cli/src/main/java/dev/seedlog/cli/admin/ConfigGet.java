package dev.seedlog.cli.admin;

import dev.seedlog.cli.client.Table;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.metadata.ConfigSource;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows a topic, group or broker configuration. */
@Command(name = "get", description = {"Shows configurations, and where each value comes from.",
    "Sources in order of precedence: topic or group, broker and cluster (dynamic), static (the broker's properties),"
            + " default. For --cluster, only the keys that were set are listed."})
@Examples({"seedlog config get --topic orders --no-defaults", "seedlog config get --broker 1 message.max.bytes"})
final class ConfigGet extends ConfigSubcommand {

    @Parameters(paramLabel = "KEY", description = "The keys to show. Default: all.")
    private List<String> keys = new ArrayList<>();

    @Option(names = "--no-defaults", description = "Omits keys that are not set anywhere.")
    private boolean hidesDefaults;

    @Override
    void run(ResourceConfigs configs) {
        configs.requireKnown(keys);
        Table table = new Table("KEY", "VALUE", "SOURCE");
        for (String key : keys.isEmpty() ? configs.keys() : keys) {
            ConfigSource source = configs.source(key);
            if (!hidesDefaults || source != ConfigSource.DEFAULT) {
                table.add(key, configs.value(key), source);
            }
        }
        print(table);
    }
}
