package dev.seedlog.cli.admin;

import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.help.Examples;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists ACLs. */
@Command(name = "list", aliases = "ls",
        description = {"Lists all ACLs, or those that apply to the given users and resources.",
            "Filtering by topic includes matching prefixed and wildcard ACLs. Filtering by user includes ACLs for the"
                    + " wildcard principal."})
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
