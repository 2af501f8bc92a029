package dev.seedlog.cli.admin;

import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.cli.client.Table;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Deletes groups. */
@Command(name = "delete", description = "Deletes groups that have no members, with their offsets.")
@Examples("seedlog group delete billing")
final class GroupDelete extends ClientCommand {

    @Parameters(paramLabel = "GROUP", arity = "1..*", description = "The group ids.")
    private List<String> groupIds = new ArrayList<>();

    @Override
    protected void run(ClientSession session) {
        Table table = new Table("DELETED");
        List<CommandFailure> failures = new ArrayList<>();
        for (String groupId : groupIds.stream().distinct().toList()) {
            Pending<Void> deletion = session.startChange("delete group '" + groupId + "'", GroupCalls.delete(groupId));
            if (deletion.error() == ErrorCode.GROUP_ID_NOT_FOUND) {
                failures.add(new GroupFinder(session).notFound(groupId));
            } else if (deletion.succeeds(failures)) {
                table.add(groupId);
            }
        }
        printOutcome(table, failures);
    }
}
