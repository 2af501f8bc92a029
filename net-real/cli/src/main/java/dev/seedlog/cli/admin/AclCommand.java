package dev.seedlog.cli.admin;

import dev.seedlog.cli.client.CommandGroup;
import dev.seedlog.cli.client.Table;
import dev.seedlog.metadata.security.AclBinding;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.AclResource;
import dev.seedlog.metadata.security.ResourceType;
import java.util.Collection;
import java.util.TreeSet;
import picocli.CommandLine.Command;

/** The commands for ACLs. */
@Command(name = "acl", description = "Lists, creates and deletes ACLs.",
        subcommands = {AclList.class, AclCreate.class, AclDelete.class})
public final class AclCommand extends CommandGroup {

    AclCommand() {
    }

    /** ACLs in a table, sorted by principal and resource. */
    static Table table(Collection<AclBinding> acls) {
        Table table = new Table("PRINCIPAL", "HOST", "PERMISSION", "OPERATION", "RESOURCE", "NAME", "PATTERN");
        for (AclBinding acl : new TreeSet<>(acls)) {
            table.add(acl.principal(), acl.host(), acl.permission() == AclBinding.ALLOW ? "allow" : "deny",
                    AclOptions.spelled(AclOperation.nameOf(acl.operation())),
                    AclOptions.spelled(ResourceType.nameOf(acl.resource().type())), acl.resource().name(),
                    acl.resource().pattern() == AclResource.PREFIXED ? "prefixed" : "literal");
        }
        return table;
    }
}
