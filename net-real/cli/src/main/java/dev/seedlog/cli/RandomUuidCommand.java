package dev.seedlog.cli;

import dev.seedlog.base.LateInit;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.real.SystemRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints a random UUID, as {@code kafka-storage random-uuid} does. */
@Command(name = "random-uuid", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class,
        description = "Prints a new id for a cluster, or for the directory of an initial controller.")
@Examples("seedlog random-uuid")
public final class RandomUuidCommand implements Runnable {

    @Spec
    @LateInit
    private CommandSpec spec;

    @Override
    public void run() {
        spec.commandLine().getOut().println(DirectoryIds.random(new SystemRandom()));
    }
}
