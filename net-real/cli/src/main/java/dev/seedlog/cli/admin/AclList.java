package dev.seedlog.cli.admin;

import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.help.Examples;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists ACLs. */
@Command(name = "list", aliases = "ls",
        description = {"Lists all ACLs, or those that apply to the given users and resources.",
            "The list for a topic includes the ACLs of its prefixes and of all topics. The list for a user includes"
                    + " those of all users."})
@Examples("seedlog acl list --topic orders")
final class AclList extends ClientCommand {

    @Mixin
    private AclOptions options = new AclOptions();

    @Override
    protected void validate() {
        options.validate();
    }

    @Override
    protected void run(ClientSession session) {
        print(AclCommand.table(options.find(session, true)));
    }
}
