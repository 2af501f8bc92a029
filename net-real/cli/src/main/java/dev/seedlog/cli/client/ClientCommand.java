package dev.seedlog.cli.client;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Base class for commands that connect to a cluster. Declares the connection options. */
@Command(footer = {"", "Exit status: 0 success, 2 usage or configuration, 3 no response from the cluster, 5 rejected or"
        + " failed, 130 interrupted."})
public abstract class ClientCommand extends TerminalCommand {

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    /** For subclasses. */
    protected ClientCommand() {
    }

    @Override
    protected final void run() {
        validate();
        withSession(connection, this::run);
    }

    /**
     * Checks the options before the command connects.
     *
     * @throws CommandFailure if they are invalid
     */
    protected void validate() {
        // Most commands leave all checks to the parser.
    }

    /**
     * Does the work of the command.
     *
     * @throws CommandFailure if it fails
     */
    protected abstract void run(ClientSession session);
}
