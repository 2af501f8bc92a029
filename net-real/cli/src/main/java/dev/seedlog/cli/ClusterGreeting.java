package dev.seedlog.cli;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Prints node events for {@code seedlog cluster}, and suggests commands to try once all nodes are ready. */
final class ClusterGreeting implements LocalCluster.Listener {

    private final PrintWriter out;
    private final Path folder;
    private final int nodes;
    private final List<String> nextSteps;
    private final Set<Integer> ready = new TreeSet<>();

    ClusterGreeting(PrintWriter out, Path folder, int nodes, List<String> nextSteps) {
        this.out = out;
        this.folder = folder;
        this.nodes = nodes;
        this.nextSteps = List.copyOf(nextSteps);
    }

    @Override
    public synchronized void ready(int node, String address, long pid) {
        out.println("node " + node + " is ready at " + address + " (pid " + pid + ")");
        if (ready.add(node) && ready.size() == nodes) {
            nextSteps.forEach(out::println);
        }
        out.flush();
    }

    @Override
    public synchronized void ended(int node, int status) {
        Path own = folder.resolve("node-" + node);
        out.println("node " + node + " exited with status " + status + "; its log is " + own.resolve("node.log"));
        if (status != ExitStatus.OK) {
            out.println("to start it again: " + Launcher.command() + " start " + own.resolve("server.properties"));
        }
        out.flush();
    }
}
