package dev.seedlog.sim.page;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds the log lines, roles, outages and faults of nodes to a page. A role comes from the node's own log, so a deposed
 * leader that still acts as one shows as a leader.
 */
public final class NodeLanes {

    private static final String METADATA_LOG = "__cluster_metadata-0";
    private static final Pattern PARTITION = Pattern.compile("(?:^Partition |/)([\\w.-]+-\\d+)[:/]");
    private static final Pattern GROUP = Pattern.compile("^Group (\\S+):");
    private static final Pattern ROLE =
            Pattern.compile("(becomes leader in|was elected in|follows leader \\d+ in|enters) epoch (\\d+)");
    private static final Pattern DOWN = Pattern.compile("killed|lost its power|stopped|gave up.*", Pattern.DOTALL);

    private final Page page;
    private final Map<String, Map<String, Mark>> roles = new HashMap<>();
    private final Map<String, Mark> outages = new HashMap<>();

    /** Creates the lanes of a page. */
    public NodeLanes(Page page) {
        this.page = page;
    }

    /** Adds the next line of a node's log. */
    public void addLogLine(long nanos, String node, String text) {
        page.addNode(node, "");
        Mark line = page.add(new Mark(Mark.Kind.LOG, node, nanos, text));
        Matcher group = GROUP.matcher(text);
        Matcher partition = PARTITION.matcher(text);
        if (group.find()) {
            line.about(Mark.group(group.group(1)));
        } else if (text.startsWith("Controller: ") && ROLE.matcher(text).find()) {
            // A controller does not log that it is deposed.
            roles.values().forEach(own -> end(own, METADATA_LOG, nanos));
            addRole(line, node, METADATA_LOG, text);
        } else if (partition.find()) {
            addRole(line, node, partition.group(1), text);
        }
    }

    private void addRole(Mark line, String node, String partition, String text) {
        line.about(Mark.partition(partition));
        Map<String, Mark> own = roles.computeIfAbsent(node, unseen -> new HashMap<>());
        Matcher role = ROLE.matcher(text);
        boolean begins = role.find();
        if (begins || text.contains("has resigned")) {
            end(own, partition, line.beginNanos());
        }
        if (begins) {
            String status = role.group(1).startsWith("follows") ? "follower" : "leader";
            own.put(partition, page.add(new Mark(Mark.Kind.ROLE, node, line.beginNanos(),
                    status + ", epoch " + role.group(2)).until(Mark.OPEN).status(status).addDetail(text)
                    .about(Mark.partition(partition))));
        }
    }

    /** Adds the start or the end of a process, or a fault. */
    void addEvent(long nanos, String node, String what) {
        if (what.startsWith("started") || what.equals("resumed")) {
            end(outages, node, nanos);
        } else if (what.equals("paused")) {
            beginOutage(nanos, node, what);
        } else if (DOWN.matcher(what).matches()) {
            beginOutage(nanos, node, what);
            roles.getOrDefault(node, Map.of()).values().forEach(role -> role.until(nanos));
            roles.remove(node);
        } else {
            page.add(new Mark(Mark.Kind.FAULT, node, nanos, what));
        }
    }

    void addFlush(long beginNanos, long endNanos, String node, String path, boolean failed) {
        Mark flush = page.add(new Mark(Mark.Kind.FLUSH, node, beginNanos, (failed ? "failed flush of " : "flush of ")
                + path).until(endNanos).status(failed ? "fail" : ""));
        Matcher partition = PARTITION.matcher(path);
        if (partition.find()) {
            flush.about(Mark.partition(partition.group(1)));
        }
    }

    private void beginOutage(long nanos, String node, String what) {
        end(outages, node, nanos);
        outages.put(node, page.add(new Mark(Mark.Kind.OUTAGE, node, nanos, what).until(Mark.OPEN)));
    }

    private static void end(Map<String, Mark> open, String key, long nanos) {
        Mark mark = open.remove(key);
        if (mark != null) {
            mark.until(nanos);
        }
    }
}
