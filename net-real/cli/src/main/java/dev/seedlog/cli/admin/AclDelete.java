package dev.seedlog.cli.admin;

import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.AclCalls;
import dev.seedlog.metadata.security.AclBinding;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Deletes ACLs. */
@Command(name = "delete", description = {"Deletes ACLs and prints the deleted entries.",
    "Given a principal, a resource and an operation, deletes the ACLs that 'acl create' would create with the same"
            + " options. Otherwise, each omitted option matches everything, and the command only lists the matching"
            + " ACLs and fails unless --execute is set."})
@Examples("seedlog acl delete --principal alice --producer --topic orders")
final class AclDelete extends ClientCommand {

    @Mixin
    private AclOptions options = new AclOptions();

    @Option(names = "--execute", description = "Deletes all matching ACLs, even if the filter is incomplete.")
    private boolean execute;

    @Override
    protected void validate() {
        options.validate();
    }

    @Override
    protected void run(ClientSession session) {
        List<AclBinding> acls = options.isComplete() ? options.acls() : options.find(session, false);
        if (!acls.isEmpty() && !options.isComplete() && !execute) {
            print(AclCommand.table(acls));
            throw CommandFailure.usage("nothing was deleted; --execute deletes these ACLs");
        }
        List<AclBinding> deleted = acls.isEmpty() ? acls
                : session.startChange("delete the ACLs", AclCalls.delete(acls)).get();
        if (deleted.isEmpty()) {
            throw CommandFailure.failed("no ACL matches; 'seedlog acl list' also shows those that apply by a prefix or"
                    + " a wildcard");
        }
        print(AclCommand.table(deleted));
    }
}
