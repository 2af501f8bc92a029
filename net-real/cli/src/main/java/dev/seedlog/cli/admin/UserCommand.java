package dev.seedlog.cli.admin;

import dev.seedlog.base.Spelling;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.CommandGroup;
import dev.seedlog.cli.client.Table;
import dev.seedlog.client.admin.UserCalls;
import java.util.List;
import picocli.CommandLine.Command;

/** The commands for SCRAM users. */
@Command(name = "user", description = "Lists, creates and deletes SCRAM users, and changes their passwords.",
        subcommands = {UserList.class, UserCreate.class, UserUpdate.class, UserDelete.class})
public final class UserCommand extends CommandGroup {

    UserCommand() {
    }

    /** Credentials in a table. */
    static Table table(List<UserCalls.Credential> credentials) {
        Table table = new Table("USER", "MECHANISM", "ITERATIONS");
        credentials.forEach(credential -> table.add(credential.user(), credential.hash(), credential.iterations()));
        return table;
    }

    /** The credentials of a user; none if there is no such user. */
    static List<UserCalls.Credential> credentials(ClientSession session, String user) {
        return session.call("describe user '" + user + "'", UserCalls.describe(List.of(user)));
    }

    /**
     * The credentials of a user that must exist.
     *
     * @throws CommandFailure if there is no such user
     */
    static List<UserCalls.Credential> requireCredentials(ClientSession session, String user) {
        List<UserCalls.Credential> credentials = credentials(session, user);
        if (credentials.isEmpty()) {
            throw CommandFailure.failed("there is no SCRAM user '" + user + "'"
                    + Spelling.hint(user, all(session).stream().map(UserCalls.Credential::user).toList()));
        }
        return credentials;
    }

    /** The credentials of all users. */
    static List<UserCalls.Credential> all(ClientSession session) {
        return session.call("list the users", UserCalls.describe(List.of()));
    }
}
