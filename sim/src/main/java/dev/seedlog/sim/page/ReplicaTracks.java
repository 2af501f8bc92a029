package dev.seedlog.sim.page;

import dev.seedlog.simworld.disk.SimDisk;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tracks all replica logs for the timeline viewer. After each simulation event, samples the logs that changed. */
final class ReplicaTracks {

    /** The directory of a partition, or a segment in it. */
    private static final Pattern LOG = Pattern.compile("(.*/([^/]+-\\d+))(?:/\\d+\\.log)?");

    private final Map<String, SimDisk> disks = new HashMap<>();
    private final Map<String, Map<String, ReplicaTrack>> byNode = new HashMap<>();
    private final Set<ReplicaTrack> changed = new LinkedHashSet<>();

    void addNode(String node, SimDisk disk) {
        disks.put(node, disk);
    }

    /** Changes the log that a path belongs to, if there is one. */
    void change(String node, String path, Consumer<ReplicaTrack> change) {
        Matcher log = LOG.matcher(path);
        SimDisk disk = disks.get(node);
        if (disk != null && log.matches()) {
            ReplicaTrack track = byNode.computeIfAbsent(node, unseen -> new TreeMap<>())
                    .computeIfAbsent(log.group(2), partition -> new ReplicaTrack(node, partition, disk));
            track.locate(log.group(1));
            change.accept(track);
            changed.add(track);
        }
    }

    /** Changes all logs of a node. */
    void changeAll(String node, Consumer<ReplicaTrack> change) {
        for (ReplicaTrack track : byNode.getOrDefault(node, Map.of()).values()) {
            change.accept(track);
            changed.add(track);
        }
    }

    void sample(long nanos, Page page) {
        changed.forEach(track -> track.sample(nanos, page));
        changed.clear();
    }
}
