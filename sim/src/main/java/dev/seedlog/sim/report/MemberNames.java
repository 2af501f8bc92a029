package dev.seedlog.sim.report;

import dev.seedlog.env.event.Event;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Maps group member ids to readable names for reports and the timeline viewer. Consumer and streams group members
 * generate random ids that do not identify the client. They are therefore displayed like classic members, as the client
 * id plus four characters of the member id.
 */
public final class MemberNames {

    private static final Pattern RANDOM_ID = Pattern.compile("[\\w-]{22}");
    private static final int SHOWN_CHARACTERS = 4;

    private final Map<String, String> byId = new LinkedHashMap<>();

    /** Names a member, unless it has a name already. */
    public void add(String memberId, String name) {
        if (!memberId.isEmpty()) {
            byId.putIfAbsent(Abbreviations.apply(memberId), name);
        }
    }

    public void learn(Event event) {
        if (event instanceof RecordEvent.MemberEpoch member && RANDOM_ID.matcher(member.memberId()).matches()) {
            add(member.memberId(), member.clientId() + "-" + member.memberId().substring(0, SHOWN_CHARACTERS));
        }
    }

    /** Abbreviates a text, and replaces the member ids in it. */
    public String apply(String text) {
        String named = Abbreviations.apply(text);
        for (Map.Entry<String, String> member : byId.entrySet()) {
            named = named.replace(member.getKey(), member.getValue());
        }
        return named;
    }

    Line apply(Line line) {
        return new Line(line.nanos(), line.node(), apply(line.text()), line.times());
    }
}
