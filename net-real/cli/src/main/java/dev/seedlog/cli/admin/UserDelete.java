package dev.seedlog.cli.admin;

import dev.seedlog.base.LateInit;
import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.UserCalls;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Deletes a SCRAM user. */
@Command(name = "delete", description = {"Deletes a SCRAM user, and prints the credentials that it deleted.",
    "The user's ACLs remain, and authenticated connections stay open. To revoke access immediately, also run 'seedlog"
            + " acl delete --principal USER'."})
@Examples("seedlog user delete bob")
final class UserDelete extends ClientCommand {

    @Parameters(paramLabel = "USER", description = "The user name.")
    @LateInit
    private String user;

    @Override
    protected void run(ClientSession session) {
        List<UserCalls.Credential> credentials = UserCommand.requireCredentials(session, user);
        for (UserCalls.Credential credential : credentials) {
            session.change("delete the " + credential.hash() + " password of user '" + user + "'",
                    UserCalls.delete(user, credential.hash()));
        }
        print(UserCommand.table(credentials));
    }
}
