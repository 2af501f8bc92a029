package dev.seedlog.cli.balance;

import dev.seedlog.base.LateInit;
import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.CommandFailure;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Base class for the subcommands of {@code balance}, which is itself a runnable command with its own options. */
abstract class BalanceSubcommand extends ClientCommand {
    @Spec
    @LateInit
    private CommandSpec self;

    /** An address in front of the subcommand would be ignored, and another cluster be asked. */
    @Override
    protected final void validate() {
        if (!self.parent().commandLine().getParseResult().matchedOptions().isEmpty()) {
            throw CommandFailure.usage("put the options after '" + self.name() + "'");
        }
    }
}
