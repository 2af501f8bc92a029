package dev.seedlog.sim.page;

import dev.seedlog.env.event.CoordinatorEvent;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.Subject;
import dev.seedlog.sim.report.MemberNames;
import dev.seedlog.sim.report.RecordEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Builds the group assignment tables in the timeline viewer. Each event that changes partition ownership gets a table
 * of all group members. The tables are built after the run, because a member's name and whether an assignment was
 * committed are known only from later records.
 */
final class GroupOwners {

    private final List<Map.Entry<Event, Mark>> events = new ArrayList<>();
    /** The member ids with each of their committed epochs. */
    private final Set<Map.Entry<String, Integer>> committed = new HashSet<>();

    /** The members of a group. A row has the name, the epoch, the owned partitions and those to revoke. */
    private record Table(boolean isClassic, Map<String, List<Object>> rows) {

        Table(boolean isClassic) {
            this(isClassic, new LinkedHashMap<>());
        }
    }

    /** Adds the next event of a group with its mark. */
    void add(Event event, Mark mark) {
        events.add(Map.entry(event, mark));
        if (event instanceof RecordEvent.MemberEpoch member) {
            committed.add(Map.entry(member.memberId(), member.epoch()));
        }
    }

    /** Adds the tables to the marks, and names the members in their labels. */
    void complete(MemberNames names) {
        Map<Subject, Table> tables = new HashMap<>();
        for (Map.Entry<Event, Mark> each : events) {
            Event event = each.getKey();
            Mark mark = each.getValue();
            mark.label(names.apply(mark.label()));
            if (event instanceof RecordEvent.Assigned assigned) {
                tables.put(event.subject(), show(classic(assigned, names), mark));
            } else if (event instanceof CoordinatorEvent.MemberAssigned change && isCommitted(change)) {
                Table known = tables.get(event.subject());
                // An upgrade reports each member again.
                Table table = known == null || known.isClassic ? new Table(false) : known;
                table.rows.compute(change.member(), (id, row) -> change.isRemoved() ? null
                        : List.of(names.apply(id), change.epoch(), change.assigned(), change.revoking()));
                tables.put(event.subject(), show(table, mark));
            }
        }
    }

    /** A removal that a failover undoes is repeated by the next coordinator. */
    private boolean isCommitted(CoordinatorEvent.MemberAssigned change) {
        return change.isRemoved() || committed.contains(Map.entry(change.member(), change.epoch()));
    }

    private static Table classic(RecordEvent.Assigned assigned, MemberNames names) {
        Table table = new Table(true);
        assigned.shares().forEach(share -> table.rows.put(share.memberId(), List.of(names.apply(share.memberId()),
                assigned.generation(), share.partitions().replaceAll("[\\[\\],]", ""), "")));
        return table;
    }

    private static Table show(Table table, Mark mark) {
        mark.data(table.isClassic, List.copyOf(table.rows.values()));
        return table;
    }
}
