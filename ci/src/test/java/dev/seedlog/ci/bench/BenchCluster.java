package dev.seedlog.ci.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The nodes of a target, each a process on this host. Every partition has a replica on every node. */
abstract class BenchCluster {

    /** Outgoing connections take their ports from a higher range. */
    private static int nextPort = 20_000 + new Random().nextInt(9_000);

    final BenchTarget target;
    final int nodes;
    /** The partitions of each topic. */
    final int partitions;
    final NodeProcesses processes = new NodeProcesses();
    /** The ports of each node: for clients, and for the other nodes. */
    final int[] clientPorts;
    final int[] peerPorts;
    private final Path folder;

    BenchCluster(BenchTarget target, int nodes, int partitions, Path folder) {
        this.target = target;
        this.nodes = nodes;
        this.partitions = partitions;
        this.folder = folder;
        this.clientPorts = freePorts(nodes);
        this.peerPorts = freePorts(nodes);
    }

    static int[] freePorts(int count) {
        return IntStream.generate(() -> nextPort++).filter(BenchCluster::isFree).limit(count).toArray();
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Formats and starts the nodes.
     *
     * @return the nanoseconds from the start of the processes to the first acknowledged record
     */
    abstract long start() throws Exception;

    /** Creates an empty topic, whose partitions are led by the nodes in turn, and returns its name. */
    abstract String createTopic() throws Exception;

    /** Deletes a topic and waits until its bytes are gone, so that they are not written to the disk later. */
    abstract void deleteTopic(String topic) throws Exception;

    InetSocketAddress leaderOf(int partition) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), clientPorts[partition % nodes]);
    }

    /** The folder of a node, which has its output and its data directory. */
    Path folderOf(int node) throws IOException {
        return Files.createDirectories(folder.resolve("node-" + (node + 1)));
    }

    Path dataOf(int node) throws IOException {
        return Files.createDirectories(folderOf(node).resolve("data"));
    }

    void startNode(int node, List<String> command) throws IOException {
        processes.start(command, folderOf(node).resolve("out"));
    }

    /** Fails unless each node has so many bytes of a topic in its files. */
    void checkStored(String topic, long bytes) throws IOException {
        for (int node = 0; node < nodes; node++) {
            long stored = segmentsOf(node, topic).stream().mapToLong(file -> file.toFile().length()).sum();
            if (stored != bytes) {
                throw new IOException("node " + (node + 1) + " has " + stored + " bytes of " + topic + ", but "
                        + bytes + " were acknowledged");
            }
        }
    }

    List<Path> segmentsOf(int node, String topic) throws IOException {
        List<Path> segments = new ArrayList<>();
        for (Path partition : entries(dataOf(node), name -> name.startsWith(topic))) {
            segments.addAll(entries(partition, name -> name.endsWith(".log")));
        }
        return segments;
    }

    /** Lists a directory, which a node may delete at any time. */
    private static List<Path> entries(Path directory, Predicate<String> wanted) {
        String[] names = directory.toFile().list();
        return names == null ? List.of() : Arrays.stream(names).filter(wanted).map(directory::resolve).toList();
    }

    /** Prints the end of each node's output. */
    void showOutput() throws IOException {
        for (int node = 0; node < processes.pids().size(); node++) {
            List<String> lines = Files.readAllLines(folderOf(node).resolve("out"));
            System.err.println("--- the last lines of node " + (node + 1) + " of " + target.label());
            lines.subList(Math.max(0, lines.size() - 15), lines.size()).forEach(System.err::println);
        }
    }

    /** Kills the nodes. */
    void close() {
        processes.kill();
    }
}
