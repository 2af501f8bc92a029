package dev.seedlog.cli.admin;

import dev.seedlog.base.LateInit;
import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.UserCalls;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Changes the password of a SCRAM user. */
@Command(name = "update", description = {"Changes the password of a SCRAM user, for all of its mechanisms.",
    PasswordOptions.HELP, "Connections that are already authenticated stay open."})
@Examples("seedlog user update bob --password-file password.txt")
final class UserUpdate extends ClientCommand {

    @Parameters(paramLabel = "USER", description = "The user name.")
    @LateInit
    private String user;

    @Mixin
    private PasswordOptions password = new PasswordOptions();

    @Override
    protected void validate() {
        password.validate();
    }

    @Override
    protected void run(ClientSession session) {
        List<UserCalls.Credential> credentials = UserCommand.requireCredentials(session, user);
        password.set(session, terminal(), credentials);
        print(UserCommand.table(credentials));
    }
}
