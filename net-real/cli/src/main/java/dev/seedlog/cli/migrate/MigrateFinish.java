package dev.seedlog.cli.migrate;

import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.ObjectDescription;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.FeatureCalls;
import dev.seedlog.metadata.SupportedFeatures;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Finalizes a migration by raising the {@code seedlog.version} feature level. This allows tiered topics, and
 * permanently prevents a rollback to Kafka.
 */
@Command(name = "finish", description = {"Allows tiered topics, and closes the way back to Kafka for good.",
    "All brokers and voters must run this release. The command checks that, and raises the feature seedlog.version"
            + " only with --execute. A cluster without tiered topics never needs it."})
@Examples({"seedlog migrate finish", "seedlog migrate finish --execute"})
final class MigrateFinish extends ClientCommand {

    private static final String FEATURE = SupportedFeatures.SEEDLOG;

    @Option(names = "--execute", description = "Raises the level.")
    private boolean execute;

    @Override
    protected void run(ClientSession cluster) {
        short level = SupportedFeatures.CURRENT.range(FEATURE).max();
        if (execute) {
            cluster.change("raise " + FEATURE, FeatureCalls.update(FEATURE, level, FeatureCalls.Change.UPGRADE));
            print(new ObjectDescription().field("FEATURE", FEATURE).field("LEVEL", (int) level));
        } else {
            cluster.change("raise " + FEATURE, FeatureCalls.validateUpgrade(FEATURE, level));
            warn("all nodes support " + FEATURE + "=" + level + ", and nothing was changed; after --execute neither"
                    + " Kafka nor an earlier release can run in this cluster");
        }
    }
}
