package dev.seedlog.cli.admin;

import dev.seedlog.cli.client.Cell;
import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Table;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.GroupCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** Lists groups. */
@Command(name = "list", aliases = "ls", description = {"Lists the groups that the user may describe.",
    "If a broker is unreachable, the command lists the other brokers' groups and then fails."})
@Examples("seedlog group list")
final class GroupList extends ClientCommand {

    @Override
    protected void run(ClientSession session) {
        SortedMap<String, @Nullable Object[]> rows = new TreeMap<>();
        List<CommandFailure> failures = new ArrayList<>();
        new GroupFinder(session).listByBroker().forEach((brokerId, list) -> {
            if (!list.succeeds(failures)) {
                return;
            }
            for (GroupCalls.Listed group : list.get()) {
                rows.put(group.groupId(), new @Nullable Object[] {group.groupId(), Cell.noneIfEmpty(group.state()),
                    Cell.noneIfEmpty(group.type()), Cell.noneIfEmpty(group.protocolType()), brokerId});
            }
        });
        Table table = new Table("GROUP", "STATE", "TYPE", "PROTOCOL", "COORDINATOR");
        rows.values().forEach(table::add);
        print(table);
        CommandFailure.throwAll(failures);
    }
}
