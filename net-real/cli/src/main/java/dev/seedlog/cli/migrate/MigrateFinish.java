package dev.seedlog.cli.migrate;

import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.ObjectDescription;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.FeatureCalls;
import dev.seedlog.metadata.feature.SupportedFeatures;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Finalizes a migration by raising the {@code seedlog.version} feature level. This allows tiered topics, and
 * permanently prevents a rollback to Kafka.
 */
@Command(name = "finish", description = {"Enables tiered topics, and permanently prevents rollback to Kafka.",
    "Checks that all brokers and voters run this release. With --execute, also raises the seedlog.version feature"
            + " level. A cluster without tiered topics does not need this command."})
@Examples({"seedlog migrate finish", "seedlog migrate finish --execute"})
final class MigrateFinish extends ClientCommand {

    private static final String FEATURE = SupportedFeatures.SEEDLOG;

    @Option(names = "--execute", description = "Raises the feature level.")
    private boolean execute;

    @Override
    protected void run(ClientSession cluster) {
        short level = SupportedFeatures.CURRENT.range(FEATURE).max();
        if (execute) {
            cluster.change("raise " + FEATURE, FeatureCalls.update(FEATURE, level, FeatureCalls.Change.UPGRADE));
            print(new ObjectDescription().field("FEATURE", FEATURE).field("LEVEL", (int) level));
        } else {
            cluster.change("raise " + FEATURE, FeatureCalls.validateUpgrade(FEATURE, level));
            warn("all nodes support " + FEATURE + "=" + level + ", and nothing was changed; after --execute, this"
                    + " cluster can no longer be rolled back");
        }
    }
}
