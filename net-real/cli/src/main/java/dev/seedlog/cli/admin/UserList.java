package dev.seedlog.cli.admin;

import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.help.Examples;
import picocli.CommandLine.Command;

/** Lists SCRAM users. */
@Command(name = "list", aliases = "ls", description = {"Lists the SCRAM users.",
    "Users that authenticate with PLAIN, OAUTHBEARER or a certificate are not stored in the cluster, and are not"
            + " listed."})
@Examples("seedlog user list")
final class UserList extends ClientCommand {

    @Override
    protected void run(ClientSession session) {
        print(UserCommand.table(UserCommand.all(session)));
        if (!isJson()) {
            warn("only SCRAM users are listed; PLAIN users are defined in the brokers' configuration");
        }
    }
}
