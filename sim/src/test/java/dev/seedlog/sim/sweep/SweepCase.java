package dev.seedlog.sim.sweep;

import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.fault.file.FileFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * One run of the sweep: one fault in one file of one node.
 *
 * @param file the kind of the file, such as {@code plain/closed.index}
 */
record SweepCase(Role role, State state, String path, String file, FileFault fault) {

    /** The role of the corrupt node, in all partitions and in the quorum. */
    enum Role {
        LEADER,
        FOLLOWER
    }

    /** The state of the node when its file is corrupted. */
    enum State {
        RUNNING,
        STOPPED,
        KILLED
    }

    /** All cases, from a listing of each node's disk. */
    static List<SweepCase> all() {
        List<SweepCase> all = new ArrayList<>();
        for (Role role : Role.values()) {
            for (State state : State.values()) {
                SweptCluster swept = new SweptCluster();
                SimulatedNode node = prepare(swept, role, state);
                Map<String, byte[]> files = SweptCluster.files(node);
                files.forEach((path, content) -> FileFault
                        .allOf(nameOf(path), content, swept.earlierVersion(node, path) != null)
                        .forEach(fault -> all.add(new SweepCase(role, state, path, kindOf(path, files), fault))));
            }
        }
        return all;
    }

    /** Brings the node with a role into a state, and returns it. */
    static SimulatedNode prepare(SweptCluster swept, Role role, State state) {
        SimulatedNode node = role == Role.LEADER ? swept.leader : swept.followers.get(0);
        return switch (state) {
            case RUNNING -> node;
            case STOPPED -> node.stop();
            case KILLED -> node.kill();
        };
    }

    static String nameOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** A file with an offset in its name is the first or the last one of its directory and suffix, or one between. */
    private static String kindOf(String path, Map<String, byte[]> files) {
        String kind = path.substring(SweptCluster.DIRECTORY.length() + 1).replace("-0/", "/");
        if (!Character.isDigit(nameOf(path).charAt(0))) {
            return kind;
        }
        String directory = path.substring(0, path.lastIndexOf('/') + 1);
        String suffix = path.substring(path.lastIndexOf('.'));
        List<String> alike = files.keySet().stream().filter(each -> each.startsWith(directory) && each.endsWith(suffix))
                .toList();
        int number = alike.indexOf(path);
        return kind.substring(0, kind.indexOf('/') + 1)
                + (number == alike.size() - 1 ? "last" : number == 0 ? "first" : "middle") + suffix;
    }

    /** Whether a part of the description matches a regular expression. */
    boolean matches(String pattern) {
        return Pattern.compile(pattern).matcher(toString()).find();
    }

    @Override
    public String toString() {
        return role + " " + state + " " + path.substring(SweptCluster.DIRECTORY.length() + 1) + ", " + fault;
    }
}
